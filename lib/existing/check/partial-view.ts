import { propertyPath } from '../../core/errors/format';
import type { Fields } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import type { ObjectView } from '../../deckhouse/rules/engine/object-view';

/** An object with more errors than this is probably of another kind or release, and its rules would only add noise. */
const MOST_ERRORS = 20;

/** Something has read an invalid field of a partial view. */
export class InvalidFieldError extends Error {}

/**
 * The view of an object whose schema has errors. Reading an invalid field throws, so a rule that depends on one stops,
 * and every other rule runs as usual. Undefined if no part of the object can be relied on.
 *
 * @param invalid The paths of the errors; undefined stands for the whole object.
 */
export function partialView(
  view: ObjectView<Fields>,
  invalid: readonly (string | undefined)[],
): ObjectView<Fields> | undefined {
  const paths = invalid.filter((path) => path !== undefined);
  const isUnidentified = paths.some((path) => /^(?:apiVersion$|kind$|metadata\b|spec$)/.test(path));
  if (paths.length < invalid.length || paths.length > MOST_ERRORS || isUnidentified) return undefined;
  return { ...view, fields: withUnreadable(view.fields, '', paths) as Fields };
}

function withUnreadable(value: unknown, at: string, invalid: readonly string[]): unknown {
  const below = invalid.filter((path) => path.startsWith(at));
  if (below.length === 0 || !(isPlain(value) || Array.isArray(value))) return value;
  const copy = Array.isArray(value) ? [] : {};
  // A required field that is missing is invalid, too.
  const missing = Array.isArray(value) ? [] : below.map((path) => path.slice(path.lastIndexOf('.') + 1));
  for (const key of new Set([...Object.keys(value), ...missing])) {
    const path = Array.isArray(value) ? `${at}[${key}]` : propertyPath(at, key);
    if (below.includes(path)) Object.defineProperty(copy, key, { enumerable: true, get: rejectRead });
    else if (Object.hasOwn(value, key)) Reflect.set(copy, key, withUnreadable(Reflect.get(value, key), path, below));
  }
  return copy;
}

function rejectRead(): never {
  throw new InvalidFieldError('the field is invalid');
}
