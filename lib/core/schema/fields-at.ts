import { isPlain } from './type-guards';

/** An object that was read from a file or a cluster: nothing is known about its fields. */
export type Fields = Readonly<Record<string, unknown>>;

/** The value at a path of keys, or undefined if the path does not exist. */
export function fieldAt(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce(ownField, value);
}

function ownField(value: unknown, key: string): unknown {
  return isPlain(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

/** The string at a path; undefined when there is none. */
export function stringAt(value: unknown, ...path: readonly string[]): string | undefined {
  const found = fieldAt(value, ...path);
  return typeof found === 'string' ? found : undefined;
}

/** The object at a path; empty when there is none. */
export function fieldsAt(value: unknown, ...path: readonly string[]): Fields {
  const found = fieldAt(value, ...path);
  return isPlain(found) ? found : {};
}

/** The list at a path; empty when there is none. */
export function itemsAt(value: unknown, ...path: readonly string[]): readonly unknown[] {
  const found = fieldAt(value, ...path);
  return Array.isArray(found) ? found : [];
}

/** A copy of an object without some keys. */
export function omitKeys(value: Fields, ...keys: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(value).filter(([key]) => !keys.includes(key)));
}

/** A string, a number or a boolean as text; empty for anything else. */
export function scalarText(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
}

/** A copy of an object without its undefined values. */
export function withoutAbsent<T extends object>(values: T): T {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as T;
}
