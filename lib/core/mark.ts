/**
 * Whether a value has the mark of a library class, from any copy of the library. A proxy that throws when inspected has
 * no mark, so callers reject it like any other wrong value.
 */
export function hasMark(value: unknown, mark: symbol): boolean {
  try {
    return typeof value === 'object' && value !== null && mark in value;
  } catch {
    return false;
  }
}
