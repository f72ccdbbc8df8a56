/** The expansions that systemd may perform in a word. */
export interface Expansions {
  /** Whether `%` starts a specifier. */
  readonly specifiers: boolean;
  /** Whether `$` starts a variable. */
  readonly variables: boolean;
}

/** Formats one word for systemd's word splitting: quoted if needed, with `%` and `$` escaped. */
export function quoteWord(word: string, { specifiers, variables }: Expansions): string {
  const plain = (specifiers ? word : word.replace(/%/g, '%%')).replace(/\$/g, variables ? '$' : '$$$$');
  if (plain !== '' && /^[^\s"'\\;#]+$/.test(plain)) return plain;
  const escaped = plain.replace(/[\\"]/g, '\\$&').replace(/\n/g, '\\n').replace(/\t/g, '\\t');
  return `"${escaped}"`;
}

/** Escapes a literal value that runs to the end of the line. */
export function escapeSpecifiers(text: string): string {
  return text.replace(/%/g, '%%');
}
