import { closeSync, openSync, readSync } from 'node:fs';

import { CORE } from './errors/codes';
import { KvorumError, raise } from './errors/error';

const MIB = 1024 * 1024;
/** The size limit for command input. Reading an input takes up to ten times its size in memory. */
const LONGEST_MIB = 32;
/** The same limit in bytes. */
export const MAX_INPUT_BYTES = LONGEST_MIB * MIB;
// Most files are small, and buffers below 4 KiB come from a pool.
const FIRST_PIECE = 2048;

/**
 * Reads a file, or the standard input.
 *
 * @param file Its path, or 0.
 * @param name Its name in errors.
 * @param size The size of a regular file, if it is known. It saves a system call and a copy.
 * @throws KV1211 if the input is too long, such as an endless device. File system errors are passed on.
 */
export function readBytes(file: string | Buffer | 0, name: string, size = 0): Buffer {
  const descriptor = file === 0 ? 0 : openSync(file, 'r');
  try {
    const parts: Buffer[] = [];
    for (let length = 0; length <= MAX_INPUT_BYTES;) {
      // Reading one extra byte detects whether the file has grown.
      const isWhole = length === 0 && size > 0 && size < MIB;
      const part = Buffer.allocUnsafe(isWhole ? size + 1 : length < FIRST_PIECE ? FIRST_PIECE : MIB);
      const count = readSync(descriptor, part, 0, part.length, null);
      if (isWhole && count === size) return part.subarray(0, count);
      if (count === 0) return Buffer.concat(parts, length);
      parts.push(part.subarray(0, count));
      length += count;
    }
  } finally {
    if (descriptor !== 0) closeSync(descriptor);
  }
  const details = { message: `${name} is longer than ${LONGEST_MIB} MiB`, allowed: `up to ${LONGEST_MIB} MiB` };
  return raise(new KvorumError(CORE.longInput, undefined, details));
}
