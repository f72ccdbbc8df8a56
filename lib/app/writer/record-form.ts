// How the records are read that a synth leaves for the next one.

/** The fault in a record that no synth has written. */
export const UNKNOWN_FORM = 'it does not have the form that a synth writes';

/** A record of a later version of the library. Nobody but that may go on with it. */
export class NewerRecordError extends Error {}

/** @throws NewerRecordError for the version of a later library. */
export function isOfVersion(record: unknown, known: number): record is Record<string, unknown> {
  if (!isRecord(record)) return false;
  if (typeof record.version === 'number' && record.version > known) throw new NewerRecordError();
  return record.version === known;
}

/** The items of an object, each read by a function, which throws when it is not one. */
export function mapOf<T>(object: unknown, toItem: (value: unknown) => T): ReadonlyMap<string, T> {
  if (!isRecord(object)) throw new Error(UNKNOWN_FORM);
  return new Map(Object.entries(object).map(([key, value]) => [key, toItem(value)]));
}

/** Whether a path leads into its folder: a record may have been edited. */
export function isInside(path: string): boolean {
  if (path.startsWith('/') || path.includes('\0') || path.includes('\\')) return false;
  return path.split('/').every((part) => part !== '' && part !== '.' && part !== '..');
}

/** Whether a value is a list of texts. */
export function isTextList(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}

/** Whether a value is an object. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
