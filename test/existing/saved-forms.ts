/** Ways in which editors save a haproxy or keepalived configuration, and the programs that reject each. */
export const SAVED_FORMS: readonly (readonly [
  name: string,
  save: (text: string) => string | Uint8Array,
  rejectedBy: readonly string[],
])[] = [
  ['as it is', (text) => text, []],
  ['with CRLF', (text) => text.replaceAll('\n', '\r\n'), []],
  ['with CRLF, converted twice', (text) => text.replaceAll('\n', '\r\r\n'), []],
  ['with a comment in Latin-1', (text) => Buffer.from(`# caf\xe9\n${text}`, 'latin1'), []],
  ['with a non-breaking space in a comment', (text) => `# a\u00a0b\n${text}`, []],
  ['with a byte order mark', (text) => `\ufeff${text}`, ['haproxy', 'keepalived']],
  ['with a byte order mark before a comment', (text) => `\ufeff# a\n${text}`, ['haproxy', 'keepalived']],
  ['with a byte order mark in the middle', (text) => `# a\n\ufeff${text}`, ['haproxy', 'keepalived']],
  ['as UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le'), ['haproxy', 'keepalived']],
  ['as UTF-16, big-endian', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(), ['haproxy', 'keepalived']],
  ['with CR alone', (text) => text.replaceAll('\n', '\r'), ['haproxy', 'keepalived']],
  ['with non-breaking spaces', (text) => text.replaceAll('\n  ', '\n\u00a0 '), ['haproxy', 'keepalived']],
  ['without the final line feed', (text) => text.trimEnd(), ['haproxy']],
  ['with a last comment without a line feed', (text) => `${text}# a`, ['haproxy']],
  ['with a NUL character', (text) => `# a\0b\n${text}`, ['haproxy']],
];
