import { propertyPath } from '../../core/errors/format';
import type { AnySchema } from '../../core/schema/schema';
import { isPlain } from '../../core/schema/type-guards';

/** A value without the fields that a later release added. */
export interface KnownPart {
  /** The part of the value that its schema describes. */
  readonly value: unknown;
  /** The paths of the fields that are not in the schema. */
  readonly later: readonly string[];
}

/**
 * Drops the fields that are not in a schema. An unrecognized enum value becomes `unknown` if the enum has that value.
 *
 * @param at The path of the value.
 */
export function dropUnknownFields(shape: AnySchema, value: unknown, at = ''): KnownPart {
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
    const part = dropUnknownFields(known, inner, place);
    later.push(...part.later);
    return [[key, part.value]];
  });
  return { value: Object.fromEntries(entries), later };
}
