// Editors and web pages leave characters in a text that nobody sees. Node reads over them; Go and OpenSSH do not.

/** A text without the byte-order mark that editors on Windows put before it. */
export function withoutByteOrderMark(text: string): string {
  return text.startsWith('\ufeff') ? text.slice(1) : text;
}

/** PEM without invisible characters. Files that were joined have a byte-order mark in the middle, too. */
export function tidyPem(pem: string): string {
  return pem
    .replace(/[\ufeff\u200b]/g, '')
    .replace(/[^\r\n]+/g, (line) => (line.includes('\u00a0') ? line.replaceAll('\u00a0', ' ').trim() : line));
}
