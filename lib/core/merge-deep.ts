import { isPlain } from './schema/type-guards';

/** Merges two objects, and the objects inside them. Any other value of the second one replaces that of the first. */
export function mergeDeep<T extends object>(base: T, extra: T): T {
  const merged = new Map<string, unknown>(Object.entries(base));
  for (const [key, value] of Object.entries(extra)) {
    const known = merged.get(key);
    if (value !== undefined) merged.set(key, isPlain(known) && isPlain(value) ? mergeDeep(known, value) : value);
  }
  return Object.fromEntries(merged) as T;
}
