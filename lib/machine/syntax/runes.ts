/** Characters as Ignition reads them: UTF-8, where an invalid byte counts as one character. */

/** The code of an invalid byte. */
export const BROKEN = 0xfffd;

/** A character in a byte string. */
export interface Rune {
  readonly code: number;
  /** In bytes; 0 at the end of the text. An invalid byte has the code BROKEN and the size 1. */
  readonly size: number;
}

export function bytesOf(text: string | Uint8Array): Uint8Array {
  return typeof text === 'string' ? Buffer.from(text, 'utf8') : text;
}

/** The length of a string in UTF-8 bytes, the unit in which labels are measured. */
export function byteLength(text: string): number {
  return Buffer.byteLength(text, 'utf8');
}

/** The character that starts at an offset. */
export function runeAt(bytes: Uint8Array, at: number, end: number = bytes.length): Rune {
  const first = bytes[at];
  if (first === undefined || at >= end) return { code: BROKEN, size: 0 };
  if (first < 0x80) return { code: first, size: 1 };
  const size = runeSize(first);
  if (size === 0 || at + size > end) return { code: BROKEN, size: 1 };
  let code = first & (0x7f >> size);
  for (let i = 1; i < size; i++) {
    const next = bytes[at + i] ?? 0;
    if (!isValidContinuation(first, i, next)) return { code: BROKEN, size: 1 };
    code = (code << 6) | (next & 0x3f);
  }
  return { code, size };
}

/** Whether the bytes before `end` contain the whole character at an offset, or are enough to show that it is invalid. */
export function isWholeRune(bytes: Uint8Array, at: number, end: number): boolean {
  const first = bytes[at];
  if (first === undefined || at >= end) return false;
  const size = runeSize(first);
  if (first < 0x80 || size === 0 || end - at >= size) return true;
  for (let i = 1; at + i < end; i++) {
    if (!isValidContinuation(first, i, bytes[at + i] ?? 0)) return true;
  }
  return false;
}

/** Whether a character is white space. U+FEFF does not count, unlike in JavaScript. */
export function isSpace(code: number): boolean {
  if (code < 0x80) return code === 0x20 || (code >= 0x09 && code <= 0x0d);
  return code === 0x85 || (code !== 0xfeff && /^\s$/u.test(String.fromCodePoint(code)));
}

/** Trims white space from both ends. */
export function trimSpace(bytes: Uint8Array): Uint8Array {
  let from = 0;
  for (let rune = runeAt(bytes, 0); rune.size > 0 && isSpace(rune.code); rune = runeAt(bytes, from)) from += rune.size;
  let to = bytes.length;
  while (to > from) {
    let start = to - 1;
    while (start > from && to - start < 4 && ((bytes[start] ?? 0) & 0xc0) === 0x80) start--;
    const rune = runeAt(bytes, start, to);
    if (start + rune.size !== to || !isSpace(rune.code)) break;
    to = start;
  }
  return bytes.subarray(from, to);
}

function runeSize(first: number): number {
  if (first >= 0xc2 && first <= 0xdf) return 2;
  if (first >= 0xe0 && first <= 0xef) return 3;
  return first >= 0xf0 && first <= 0xf4 ? 4 : 0;
}

/** Whether a byte is valid at this index of a character. Overlong forms, surrogates and out-of-range codes are not. */
function isValidContinuation(first: number, index: number, byte: number): boolean {
  let low = 0x80;
  let high = 0xbf;
  if (index === 1) {
    if (first === 0xe0) low = 0xa0;
    if (first === 0xed) high = 0x9f;
    if (first === 0xf0) low = 0x90;
    if (first === 0xf4) high = 0x8f;
  }
  return byte >= low && byte <= high;
}
