import type { Diagnostic } from '../../core/errors/diagnostic';
import { propertyPath } from '../../core/errors/format';
import type { Fields } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';

/** A copy of an object in which the values of unknown fields are replaced. */
export function mapUnknownFields(
  object: Fields,
  unknown: readonly Diagnostic[],
  replace: (value: unknown) => unknown,
): Fields {
  if (unknown.length === 0) return object;
  const properties = new Set(unknown.map(({ details }) => details.property));
  const visit = (value: unknown, at: string): unknown => {
    if (properties.has(at)) return replace(value);
    if (Array.isArray(value)) return value.map((item, i) => visit(item, `${at}[${i}]`));
    if (!isPlain(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, visit(item, propertyPath(at, key))]));
  };
  return visit(object, '') as Fields;
}
