// Finds where a value ends in a string whose syntax is unknown: a script, YAML, JSON, TOML, or a balancer's configuration.

/** A part of a string. */
export interface TextSpan {
  readonly start: number;
  readonly end: number;
}

// Looking further back would take quadratic time in a file of one line.
const LOOK_BACK = 300;
// The start of grep's first quoted argument, and a part of a regular expression that stands for any value.
const GREP = /\be?grep(?: +-[\w-]+)* +(?:'[^']*|"[^"]*)$/;
const PATTERN_START = /^["(\\]{0,4}(?:\[[[^]|\[\w-\w|\.[*+]|\\[KSsw])|^[*+](?:[[\\]|\.[*+])/;

/** The text between the start of a line and an offset. */
export function lineBefore(text: string, offset: number): string {
  const before = text.slice(Math.max(0, offset - LOOK_BACK), offset);
  return before.slice(before.lastIndexOf('\n') + 1);
}

/** Whether an offset is on a line that is a comment. */
export function isInComment(text: string, offset: number): boolean {
  const before = lineBefore(text, offset);
  return before.length < LOOK_BACK && /^[ \t]*(?:#|! |\/\/|;)/.test(before);
}

/** The end of the word at an offset. Quoted parts, escaped spaces and `{{ x }}` belong to the word. */
export function endOfWord(text: string, start: number, closingQuote?: string): number {
  let at = start;
  while (at < text.length && text[at] !== closingQuote && !' \t\r\n'.includes(text[at]!)) {
    const char = text[at]!;
    if (char === '\\' && text[at + 1] !== '\n') at += 2;
    else if (char === '"' || char === "'") at = (findClosing(text, at + 1, char, false) ?? at) + 1;
    else if (text.startsWith('{{', at)) at += /^\{\{[^{}\n]*\}\}/.exec(text.slice(at, at + 200))?.[0].length ?? 2;
    else at++;
  }
  return Math.min(at, text.length);
}

/**
 * The value that is assigned to a name, without its quotes. Undefined if the name is followed by a map or a command.
 *
 * @param nameEnd The end of the name.
 * @param start The offset after the separator and its spaces.
 */
export function assignedValue(text: string, nameEnd: number, start: number): TextSpan | undefined {
  const separator = text.slice(nameEnd, start);
  const before = lineBefore(text, nameEnd);
  const ahead = text.slice(start, start + 100);
  if (/^["']?(?:\$\$?\(|`) ?[a-z/<][\w/.-]*(?:[\s)`]|$)/.test(ahead)) return undefined;
  if (GREP.test(before) && PATTERN_START.test(ahead)) return undefined;
  // In `A= B=c`, the first variable is empty.
  if (separator === '= ' && /^[A-Z_][A-Z\d_]*=[^=\s]/.test(ahead)) return undefined;
  // In `echo "password: "` the quote after the separator opens nothing.
  const enclosing = /["']/.test(separator) ? undefined : ['"', "'"].find((q) => before.split(q).length % 2 === 0);
  const quote = /^(?:"""|\\?"|')/.exec(ahead)?.[0];
  if (quote !== undefined && quote !== enclosing) return quotedValue(text, start, quote);
  const isYaml = separator.includes(':');
  if (isYaml && /^[|>][-+\d]{0,2}[ \t]*\r?\n/.test(ahead)) return blockValue(text, start, before.search(/[^ -]/));
  if (/^[{[](?:[\s\]}"']|\w+: |$)/.test(ahead) && (isYaml || /^.[\s\]}]/.test(ahead))) return undefined;
  const isOwnLine = /^[ \t-]*["']?[\w./]?[\w./-]{0,200}$/.test(before) && enclosing === undefined;
  // In a shell, a command may follow `NAME=value`. Property files have dots in their names.
  if (isOwnLine && !/^ +$/.test(separator) && (separator.endsWith(' ') || before.includes('.'))) {
    const line = text.slice(start, endOfLine(text, start));
    const comment = line.search(/(?:^|[ \t])#/);
    return { start, end: start + (comment < 0 ? line : line.slice(0, comment)).trimEnd().length };
  }
  const end = endOfWord(text, start, enclosing);
  return { start, end: end > start && ',;'.includes(text[end - 1]!) ? end - 1 : end };
}

function quotedValue(text: string, opening: number, quote: string): TextSpan {
  const start = opening + quote.length;
  const end = findClosing(text, start, quote, true);
  if (end === undefined) return { start, end: endOfLine(text, start) };
  // A shell joins 'a'\''b', and YAML reads 'a''b' as one string.
  const isContinued = quote.length === 1 && /^(?:\\?'|"'|\w)/.test(text.slice(end + 1, end + 3));
  return isContinued ? { start: opening, end: endOfWord(text, end + 1) } : { start, end };
}

/** The lines of a YAML block scalar. */
function blockValue(text: string, header: number, indent: number): TextSpan | undefined {
  let span: TextSpan | undefined;
  for (let at = endOfLine(text, header) + 1; at < text.length;) {
    const line = text.slice(at, endOfLine(text, at));
    const depth = line.search(/\S/);
    if (depth >= 0 && depth <= indent) break;
    if (depth >= 0) span = { start: span?.start ?? at + depth, end: at + line.trimEnd().length };
    at += line.length + 1;
  }
  return span;
}

function findClosing(text: string, start: number, quote: string, spansLines: boolean): number | undefined {
  for (let at = start; at < text.length && (spansLines || text[at] !== '\n'); at++) {
    if (text.startsWith(quote, at)) return at;
    if (text[at] === '\\' && quote === '"') at++;
  }
  return undefined;
}

function endOfLine(text: string, offset: number): number {
  const end = text.indexOf('\n', offset);
  return end < 0 ? text.length : end;
}
