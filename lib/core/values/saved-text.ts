// Editors and web pages leave invisible characters in text. Node ignores them, but Go and OpenSSH do not.

/** Removes the byte-order mark that Windows editors put at the start of a file. */
export function withoutByteOrderMark(text: string): string {
  return text.startsWith('\ufeff') ? text.slice(1) : text;
}

/** Removes invisible characters from PEM. Concatenated files can also have a byte-order mark in the middle. */
export function tidyPem(pem: string): string {
  return pem
    .replace(/[\ufeff\u200b]/g, '')
    .replace(/[^\r\n]+/g, (line) => (line.includes('\u00a0') ? line.replaceAll('\u00a0', ' ').trim() : line));
}

/** PEM as OpenSSL writes it: every line ends with LF. Shells drop the last line end, and Windows adds CR. */
export function normalizePem(pem: string): string {
  return `${tidyPem(pem).replaceAll('\r\n', '\n').trim()}\n`;
}
