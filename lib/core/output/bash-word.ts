/** Quotes a string as one POSIX shell word. */
export function singleQuote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** Formats a string as one POSIX shell word, quoted only if necessary. */
export function quoteBashWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : singleQuote(text);
}

/** Formats the assignment of a bash array. */
export function bashArray(name: string, words: readonly string[]): string {
  return `${name}=(${words.map(quoteBashWord).join(' ')})`;
}
