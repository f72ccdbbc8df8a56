import type { ZlibOptions } from 'node:zlib';
import { constants, deflateRawSync, gzipSync } from 'node:zlib';

/** The size of the gzip header and trailer, without a file name. */
const FRAME = 18;
/** The size of the smallest gzip output. */
const SMALLEST = 25;
/** The offset of the OS byte in the header. */
const SYSTEM = 9;
const UNKNOWN_SYSTEM = 0xff;

/**
 * Compresses bytes if butane's result would be shorter than a limit.
 *
 * @param limit A number of bytes; butane compresses if its result is shorter.
 * @returns The contents compressed by zlib, whose bytes differ from butane's; undefined if butane would not compress.
 */
export function gzipIfBelow(bytes: Uint8Array, limit: number): Buffer | undefined {
  if (limit <= SMALLEST) return undefined;
  const packed = gzipSync(bytes, { level: constants.Z_BEST_COMPRESSION, ...roomFor(bytes.length) });
  // The zlib and Go lengths differ by at most this much. Within that margin, a second run decides.
  const apart = 8 + packed.length / 64;
  if (packed.length - apart >= limit) return undefined;
  if (packed.length + apart >= limit && lengthInGo(bytes) >= limit) return undefined;
  // zlib writes the OS that it was built for.
  packed[SYSTEM] = UNKNOWN_SYSTEM;
  return packed;
}

/**
 * The length of the bytes as Go compresses them. It is exact for short contents. For long ones, which use dynamic
 * Huffman blocks, it is up to five bytes off.
 *
 * Go ends with an empty block, as zlib does on a flush. Go also finds repeats of the very first bytes, which zlib does
 * only with a dictionary. So this passes a dictionary of bytes that do not occur in the contents.
 */
function lengthInGo(bytes: Uint8Array): number {
  const used = new Set(bytes);
  const unused = Array.from({ length: 256 }, (_, byte) => byte).filter((byte) => !used.has(byte));
  const dictionary = Buffer.from(unused.length < 3 ? [0, 0xff, 0] : unused.slice(0, 3));
  const { Z_BEST_COMPRESSION: level, Z_SYNC_FLUSH: finishFlush } = constants;
  const room = roomFor(bytes.length + dictionary.length);
  return FRAME + deflateRawSync(bytes, { level, finishFlush, dictionary, ...room }).length;
}

// Allocating zlib's default buffers takes longer than compressing short contents. Smaller buffers give the same result
// if the contents fit in one block, and in the window minus the part that zlib reserves.
const SHORT = 4000;
const KEPT_FREE = 262;

function roomFor(length: number): ZlibOptions {
  if (length > SHORT) return {};
  let windowBits = 9;
  while (2 ** windowBits - KEPT_FREE < length) windowBits += 1;
  let memLevel = 1;
  while (64 * 2 ** memLevel <= length) memLevel += 1;
  return { windowBits, memLevel, chunkSize: Math.max(64, length + 64) };
}
