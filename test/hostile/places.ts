import { isPlain } from '../../lib/core/schema/type-guards';

/** The keys and indexes that lead to a value. */
export type Place = readonly (string | number)[];

/** Every place in plain data, the root first. */
export function placesOf(value: unknown, at: Place = []): readonly Place[] {
  if (Array.isArray(value)) return [at, ...value.flatMap((item, i) => placesOf(item, [...at, i]))];
  if (!isPlain(value)) return [at];
  return [at, ...Object.entries(value).flatMap(([key, item]) => placesOf(item, [...at, key]))];
}

/** The value at a place. */
export function valueAt(value: unknown, place: Place): unknown {
  return place.reduce<unknown>((inner, step) => (inner as Record<string | number, unknown>)[step], value);
}

/** The same data, with another value at a place. */
export function replacedAt(value: unknown, place: Place, by: unknown): unknown {
  const [step, ...rest] = place;
  if (step === undefined) return by;
  if (Array.isArray(value)) return value.map((item: unknown, i) => (i === step ? replacedAt(item, rest, by) : item));
  return { ...(value as object), [step]: replacedAt((value as Record<string, unknown>)[step], rest, by) };
}

/** The same data, with another key in place of the last step. */
export function renamedAt(value: unknown, place: Place, by: string): unknown {
  const holder = valueAt(value, place.slice(0, -1)) as object;
  // Own keys, also `__proto__`, as a program gets them that reads JSON.
  const renamed = Object.fromEntries(
    Object.entries(holder).map(([key, item]) => [key === place.at(-1) ? by : key, item]),
  );
  return replacedAt(value, place.slice(0, -1), renamed);
}
