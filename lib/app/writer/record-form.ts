// Helpers for reading the records that a synth leaves for the next one.

import { isPlain } from '../../core/schema/type-guards';

/** The message for a record that no synth could have written. */
export const UNKNOWN_FORM = 'it does not have the form that a synth writes';

/** A record from a later version of the library. Only that version may process it. */
export class NewerRecordError extends Error {}

/** @throws NewerRecordError if the record's version is from a later library. */
export function isOfVersion(record: unknown, known: number): record is Record<string, unknown> {
  if (!isPlain(record)) return false;
  if (typeof record.version === 'number' && record.version > known) throw new NewerRecordError();
  return record.version === known;
}

/** Converts an object to a map. `toItem` reads each value, and throws if it is invalid. */
export function toMap<T>(object: unknown, toItem: (value: unknown) => T): ReadonlyMap<string, T> {
  if (!isPlain(object)) throw new Error(UNKNOWN_FORM);
  return new Map(Object.entries(object).map(([key, value]) => [key, toItem(value)]));
}

/** Whether a path stays inside its folder. A record may have been edited. */
export function isPlainRelativePath(path: string): boolean {
  if (path.startsWith('/') || path.includes('\0') || path.includes('\\')) return false;
  return path.split('/').every((part) => part !== '' && part !== '.' && part !== '..');
}

export function isTextList(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}
