/** A here-document with code for a host. The groups are its opening line, its delimiter and its code. */
export const HOST_BLOCK = /(<< '(HOST|FUNCTIONS)'.*\n)([^]*?\n)\2$/gm;

/** The blocks of code that a script sends to hosts. */
export function hostBlocks(script: string): readonly string[] {
  return [...script.matchAll(HOST_BLOCK)].map((match) => match[3]!);
}

/** The functions that a script defines more than once, whether for hosts or for itself. */
export function repeatedFunctions(script: string): readonly string[] {
  const names: readonly string[] = script.match(/(?<=^ *)\w+(?=\(\) [{(])/gm) ?? [];
  return [...new Set(names.filter((name, i) => names.indexOf(name) !== i))];
}
