import type { FindingDetails } from '../errors/error';
import { show } from '../errors/format';

/** A key that objects of JavaScript have already: whoever copies one with `copy[key] = value` loses the value. */
export const LOST_KEY = '__proto__';

/** The part of a text that does not reach its file as it is; undefined for nearly all texts. */
export function lostPart(text: string): string | undefined {
  return text.isWellFormed() ? undefined : 'half of a surrogate pair, which no file can hold';
}

/** The fault of a text that would not reach its file as it is. */
export function lostText(text: string): FindingDetails | undefined {
  const part = lostPart(text);
  if (part === undefined) return undefined;
  return { message: `the value contains ${part}`, given: show(text), allowed: 'whole characters' };
}

/** The fault of a key that would not reach its file, or would lose its value on the way there. */
export function lostKey(key: string): FindingDetails | undefined {
  if (key !== LOST_KEY) return lostText(key);
  return { message: `the key ${LOST_KEY} is lost when objects are copied`, fix: 'rename it' };
}
