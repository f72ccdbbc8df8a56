// Editors and web pages leave invisible characters in text. Node ignores them, but Go and OpenSSH do not.

/** Removes the byte-order mark that Windows editors put at the start of a file. */
export function withoutByteOrderMark(text: string): string {
  return text.startsWith('\ufeff') ? text.slice(1) : text;
}

/** The encoding of a file: UTF-16 if its byte-order mark says so, as after `>` in Windows PowerShell. */
export function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  return bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : 'utf-8';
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
