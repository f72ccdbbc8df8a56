import type { FindingDetails } from '../errors/error';
import { show } from '../errors/format';

/** A key that every JavaScript object already has. Copying it with `copy[key] = value` loses the value. */
export const LOST_KEY = '__proto__';

/** The part of a string that would not be written to a file unchanged. Undefined for nearly all strings. */
export function lostPart(text: string): string | undefined {
  return text.isWellFormed() ? undefined : 'half of a surrogate pair, which no file can hold';
}

/** The problem with a string that would not be written to a file unchanged. */
export function lostText(text: string): FindingDetails | undefined {
  const part = lostPart(text);
  if (part === undefined) return undefined;
  return { message: `the value contains ${part}`, given: show(text), allowed: 'whole characters' };
}

/** The problem with a key that would not be written to a file, or would lose its value. */
export function lostKey(key: string): FindingDetails | undefined {
  if (key !== LOST_KEY) return lostText(key);
  return { message: `the key ${LOST_KEY} is lost when objects are copied`, fix: 'rename it' };
}
