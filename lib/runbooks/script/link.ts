/**
 * Makes one script of self-contained steps. Each command of a step defines the functions that it calls, so that an
 * operator can paste it from the document. A script defines each function once, and only if something calls it. It
 * sets each constant of hosts once, too.
 */

/** A function or a constant at the margin of some code. */
interface Definition {
  readonly name: string;
  /** Its lines, with the comment above it, and with the last line break. */
  readonly text: string;
  /** The number of characters in `text` before its name. */
  readonly commentLength: number;
}

const OPENING = /^(\w+)\(\) [{(](?: .*; \})?$/;

/** Splits code into parts that alternate: those with an odd index are here-documents for hosts. */
function splitByPlace(code: string): readonly string[] {
  const parts = [''];
  for (const line of code.match(/[^\n]*\n?/g) ?? []) {
    if (parts.length % 2 === 0 && line.trimEnd() === 'HOST') parts.push('');
    parts[parts.length - 1] += line;
    if (parts.length % 2 === 1 && line.includes("<< 'HOST'")) parts.push('');
  }
  return parts;
}

/** The index of the line that closes a block, or -1. Lines from placeholders are not indented, so blocks may nest at the margin. */
function findEnd(lines: readonly string[], start: number): number {
  let depth = 0;
  for (let i = start; i < lines.length; i++) {
    if (/^[})]/.test(lines[i]!)) depth--;
    if (/^(?![\s#]).*[{(]$/.test(lines[i]!)) depth++;
    if (depth === 0) return i;
  }
  return -1;
}

function findDefinitions(code: string): readonly Definition[] {
  const lines = code.split('\n');
  const definitions: Definition[] = [];
  for (let i = 0; i < lines.length; i++) {
    const name = OPENING.exec(lines[i]!)?.[1];
    const end = name === undefined ? -1 : findEnd(lines, i);
    if (name === undefined || end === -1) continue;
    let start = i;
    while (lines[start - 1]?.startsWith('#') === true) start--;
    const text = `${lines.slice(start, end + 1).join('\n')}\n`;
    definitions.push({ name, text, commentLength: text.search(/^\w/m) });
    i = end;
  }
  return definitions;
}

/** One pass over the code: a search for each definition would take a quarter of a synth's time. */
function remove(code: string, definitions: readonly Definition[]): string {
  const byName = Map.groupBy(definitions, ({ name }) => name);
  let kept = '';
  let position = 0;
  for (const { 0: name, index } of code.matchAll(/^\w+(?=\(\) |=)/gm)) {
    for (const { text, commentLength } of byName.get(name) ?? []) {
      const start = index - commentLength;
      if (start < position || !code.startsWith(text, start)) continue;
      kept += code.slice(position, start);
      position = start + text.length;
    }
  }
  return kept + code.slice(position);
}

/** The functions that have several definitions, all of them equal. */
function findRepeated(blocks: readonly string[]): readonly Definition[] {
  const code = `\n${blocks.join('\n')}\n`;
  const count = (start: string): number => code.split(`\n${start}`).length - 1;
  const byName = new Map(blocks.flatMap(findDefinitions).map((one) => [one.name, one]));
  return [...byName.values()].filter(({ name, text }) => {
    const copies = count(`${name}() `);
    return copies > 1 && count(text.trimEnd()) === copies;
  });
}

/** A path or a list of words. */
const CONSTANT = /^(\w+)=(?:\/[\w/.-]+|\([\w ]+\))\n/gm;

/** The variables that several blocks set to one value, and that can have no other. */
function findConstants(blocks: readonly string[], sent: readonly string[]): readonly Definition[] {
  const code = `${blocks.join('\n')}\n`;
  return [...Map.groupBy(code.matchAll(CONSTANT), ([text]) => text)].flatMap(([text, copies]) => {
    const name = copies[0]![1]!;
    const other = new RegExp(`\\b${name}\\+?=|\\b(?:read|for|local)\\b[^\\n;$]* ${name}\\b|\\$\\{${name}:?[-+]`);
    const isConstant = !sent.includes(name) && !other.test(code.replaceAll(text, ''));
    return copies.length > 1 && isConstant ? [{ name, text, commentLength: 0 }] : [];
  });
}

/** The functions that several pieces of a script define. */
export class SharedFunctions {
  private readonly onHosts: readonly Definition[];
  private readonly onWorkstation: readonly Definition[];

  /**
   * @param pieces Code for the workstation, with here-documents for hosts.
   * @param sent The variables that hosts get from the workstation.
   */
  public constructor(pieces: readonly string[], sent: readonly string[] = []) {
    const parts = pieces.map(splitByPlace);
    const hostBlocks = parts.flatMap((all) => all.filter((_, i) => i % 2 === 1));
    this.onHosts = [...findConstants(hostBlocks, sent), ...findRepeated(hostBlocks)];
    this.onWorkstation = findRepeated(parts.flatMap((all) => all.filter((_, i) => i % 2 === 0)));
  }

  /** The definitions that hosts need. */
  public get hostCode(): string {
    return this.onHosts.map(({ text }) => text).join('');
  }

  /** The definitions that the workstation needs. */
  public get workstationCode(): string {
    return this.onWorkstation.map(({ text }) => text).join('');
  }

  /** Code without these definitions. */
  public removeFrom(code: string): string {
    return splitByPlace(code)
      .map((part, i) => remove(part, i % 2 === 1 ? this.onHosts : this.onWorkstation))
      .join('');
  }
}

function wordsOf(code: string): readonly string[] {
  // In a string with code for a host, a name may follow an escaped line break.
  return code.replace(/^ *#.*|\\[nt]/gm, ' ').match(/\w+/g) ?? [];
}

interface LibraryFunction extends Definition {
  /** The distinct words of its code. */
  readonly words: readonly string[];
}

/** Most scripts have the same library parts. Some parts contain a cluster's values, so the cache needs a limit. */
const parsedParts = new Map<string, readonly LibraryFunction[]>();
const MAX_PARSED_PARTS = 200;

function parseLibraryPart(code: string): readonly LibraryFunction[] {
  let functions = parsedParts.get(code);
  if (functions === undefined) {
    if (parsedParts.size >= MAX_PARSED_PARTS) parsedParts.clear();
    functions = findDefinitions(code).map((one) => ({ ...one, words: [...new Set(wordsOf(one.text))] }));
    parsedParts.set(code, functions);
  }
  return functions;
}

/**
 * Removes the functions of a library that a script does not need. Any mention of a name outside comments keeps its function.
 *
 * @param library The parts of the script whose functions are only called by their literal names.
 */
export function removeUnusedFunctions(script: string, library: readonly string[]): string {
  const definitions = library.flatMap(parseLibraryPart);
  const used = new Set(wordsOf(remove(script, definitions)));
  let unused = definitions;
  for (;;) {
    const reached = unused.filter(({ name }) => used.has(name));
    if (reached.length === 0) return remove(script, unused);
    unused = unused.filter((one) => !reached.includes(one));
    for (const { words } of reached) for (const word of words) used.add(word);
  }
}
