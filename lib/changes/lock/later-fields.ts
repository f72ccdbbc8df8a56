import { propertyPath } from '../../core/errors/format';
import type { AnySchema } from '../../core/schema/schema';
import { isPlain } from '../../core/schema/type-guards';

/** A value without what a later release has put into it. */
export interface KnownPart {
  /** The value, as far as its table knows it. */
  readonly value: unknown;
  /** The places of what is not in the table. */
  readonly later: readonly string[];
}

/**
 * Reads over the fields that a table does not know. Of a closed set, a value that is not in it becomes `unknown` where the set has that.
 *
 * @param at The place of the value.
 */
export function knownPart(shape: AnySchema, value: unknown, at = ''): KnownPart {
  if (shape.type === 'enum') {
    const isLater = typeof value === 'string' && shape.values.includes('unknown') && !shape.values.includes(value);
    return isLater ? { value: 'unknown', later: [`${at}: ${value}`] } : { value, later: [] };
  }
  if ((shape.type !== 'object' && shape.type !== 'map') || !isPlain(value)) return { value, later: [] };
  const later: string[] = [];
  const entries = Object.entries(value).flatMap(([key, inner]): readonly (readonly [string, unknown])[] => {
    const place = propertyPath(at, key);
    const known = shape.type === 'map' ? shape.value : Object.hasOwn(shape.fields, key) && shape.fields[key]!.shape;
    if (known === false) {
      later.push(place);
      return [];
    }
    const part = knownPart(known, inner, place);
    later.push(...part.later);
    return [[key, part.value]];
  });
  return { value: Object.fromEntries(entries), later };
}
