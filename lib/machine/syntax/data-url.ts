import { base64Problem } from './base64';
import { gzipIfBelow } from './gzip';
import { readMediaType } from './media-type';
import { escapeBytes, escapedLength, escapeProblem, unescapeBytes } from './percent-escape';

/** A data URL, decoded. */
export interface DecodedDataUrl {
  /** Ignition's error message; undefined for a valid data URL. */
  readonly problem: string | undefined;
  /** The decoded contents; empty for an invalid data URL. */
  readonly bytes: Buffer;
}

/** Options for encoding contents. */
export interface DataUrlOptions {
  /** The user's own `compression`: if it is set and not empty, the contents are compressed already. */
  readonly compression?: string | undefined;
  /** Whether to compress if that makes the URL shorter. */
  readonly compress: 'auto' | 'never';
}

/** Contents encoded as a `source`, with their compression. */
export interface EncodedDataUrl {
  readonly source: string;
  /** The new value of `compression`; undefined if the user's own value stays. */
  readonly compression: 'gzip' | '' | undefined;
}

// Characters that must not occur in a URL, and those that are not base64.
const NOT_URL = /[^!$-;=?-Z_a-z~]/;
const NOT_BASE64 = /[^A-Za-z0-9+/=\n]/;

/** Returns Ignition's error message for an invalid data URL. */
export function dataUrlProblem(text: string): string | undefined {
  return splitDataUrl(text).problem;
}

export function decodeDataUrl(text: string): DecodedDataUrl {
  const { problem, base64, data } = splitDataUrl(text);
  if (problem !== undefined) return { problem, bytes: Buffer.alloc(0) };
  return { problem, bytes: base64 ? Buffer.from(data, 'base64') : unescapeBytes(data) };
}

function splitDataUrl(text: string): { readonly problem?: string; readonly base64: boolean; readonly data: string } {
  const head = readMediaType(text);
  const { base64, comma } = head;
  if (head.problem !== undefined) return { problem: head.problem, base64, data: '' };
  const data = text.slice(comma + 1);
  if ((base64 ? NOT_BASE64 : NOT_URL).test(data)) return { problem: 'invalid data character', base64, data };
  const problem = base64 ? base64Problem(data) : escapeProblem(data);
  return problem === undefined ? { base64, data } : { problem, base64, data };
}

const BASE64 = ';base64,';
/** Compression adds this word to the config, in addition to the source. */
const GZIP = 'gzip';

/** Writes contents as the shortest data URL: escaped, in base64, or compressed and in base64. */
export function encodeDataUrl(contents: string | Uint8Array, options: DataUrlOptions): EncodedDataUrl {
  const bytes = typeof contents === 'string' ? Buffer.from(contents, 'utf8') : Buffer.from(contents);
  const isCompressed = options.compression !== undefined && options.compression !== '';
  const escaped = 1 + escapedLength(bytes);
  const shortest = Math.min(escaped, base64Length(bytes.length));
  if (!isCompressed && options.compress === 'auto') {
    const packed = gzipIfBelow(bytes, base64Limit(shortest - GZIP.length));
    if (packed !== undefined) return { source: `data:${BASE64}${packed.toString('base64')}`, compression: GZIP };
  }
  const text = shortest < escaped ? `${BASE64}${bytes.toString('base64')}` : `,${escapeBytes(bytes)}`;
  return { source: `data:${text}`, compression: isCompressed ? undefined : '' };
}

function base64Length(bytes: number): number {
  return BASE64.length + 4 * Math.ceil(bytes / 3);
}

/** The smallest number of bytes whose base64 URL has at least this many characters. */
function base64Limit(characters: number): number {
  return 3 * Math.floor((characters - 1 - BASE64.length) / 4) + 1;
}
