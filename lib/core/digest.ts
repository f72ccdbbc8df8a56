import { createHash } from 'node:crypto';

/** The first hex digits of a string's SHA-256. They identify a string that is too long to store. */
export function digestOf(text: string, digits: number): string {
  return createHash('sha256').update(text).digest('hex').slice(0, digits);
}
