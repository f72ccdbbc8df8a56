import { encodingOf } from '../core/values/saved-text';
import { throwYamlError } from './error';

const MARK = '\ufeff';
const UTF_8 = new TextDecoder();

/**
 * Decodes a YAML file and strips its byte order mark: UTF-8, or UTF-16 if the mark indicates it.
 *
 * @throws a `YamlError` for bytes that are invalid in that encoding.
 */
export function decodeText(content: string | Uint8Array): string {
  if (typeof content === 'string') return content.startsWith(MARK) ? content.slice(1) : content;
  const encoding = encodingOf(content);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(content);
  } catch {
    const at = Math.max(firstReplaced(decodeLoosely(content), content, encoding), 0);
    return throwYamlError(`the file is not ${encoding.toUpperCase()}`, at);
  }
}

/** Decodes a file as programs that ignore encodings show it, including a byte order mark. */
export function decodeAsItIs(content: string | Uint8Array): string {
  return typeof content === 'string' ? content : new TextDecoder('utf-8', { ignoreBOM: true }).decode(content);
}

/** Decodes bytes and replaces the invalid ones, so that a position can be shown. */
export function decodeLoosely(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  return (encoding === 'utf-8' ? UTF_8 : new TextDecoder(encoding)).decode(bytes);
}

/** The offset of the first replaced character. */
function firstReplaced(text: string, bytes: Uint8Array, encoding: string): number {
  // The file may contain real replacement characters. Text and bytes match up to the first one that decoding inserted.
  for (let at = text.indexOf('\ufffd'); at >= 0; at = text.indexOf('\ufffd', at + 1)) {
    if (encoding !== 'utf-8') return at;
    const before = Buffer.byteLength(text.slice(0, at)) + (startsWithMark(bytes) ? 3 : 0);
    if (bytes[before] !== 0xef || bytes[before + 1] !== 0xbf || bytes[before + 2] !== 0xbd) return at;
  }
  return -1;
}

export function startsWithMark(bytes: Uint8Array): boolean {
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
}

// Go's parsers read a file in chunks of this many bytes, and check a chunk's characters before they tokenize it. Chunks
// after the end of the first document are not checked.
const PIECE = 512;

/**
 * Whether a character is in a chunk that is not read.
 *
 * @param text The text.
 * @param readTo The offset up to which it was read.
 * @param at The offset of the character.
 */
export function isUnread(text: string, readTo: number, at: number): boolean {
  const bytes = Buffer.from(text.slice(0, at));
  const needed = Buffer.byteLength(text.slice(0, readTo));
  let end = 0;
  while (end < needed) {
    end += PIECE;
    if (end > bytes.length) return false;
    // A character that does not fit in a chunk goes into the next one.
    while (((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  }
  return true;
}
