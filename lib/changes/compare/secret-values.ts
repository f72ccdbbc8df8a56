import type { Fields } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { hasPlainSecret } from '../../core/secrets/secrets-in-object';
import type { Change } from '../change';

const STEP = /"(?:[^"\\]|\\.){0,200}"|[^.[\]]+/g;

/**
 * Removes the values from a change if one of them has a secret in plain text. A record can have one as a false alarm, or
 * in the fields of a strategy from another package.
 */
export function withoutSecretValues<T extends Pick<Change, 'property' | 'before' | 'after'>>(
  kind: string,
  change: T,
): T {
  const { before, after, ...others } = change;
  return [before, after].some((value) => isSecretAt(kind, change.property ?? '', value)) ? (others as T) : change;
}

/** Whether the value at a path of an object, such as `spec.settings.password`, has a secret in plain text. */
export function isSecretAt(kind: string, property: string, value: unknown): boolean {
  return value !== undefined && hasPlainSecret(objectWith(kind, property, value));
}

/** An object that has only one value, at a path. */
export function objectWith(kind: string, property: string, value: unknown): Fields {
  const steps = property.match(STEP)?.map((step) => step.replace(/^"|"$/g, '')) ?? [];
  // In the path of a name-value pair, the name comes before `value`.
  const field = steps.at(-1) === 'value' ? { name: steps.at(-2), value } : undefined;
  const nested = (field === undefined ? steps : steps.slice(0, -1)).reduceRight<unknown>(
    (inner, step) => (/^\d+$/.test(step) ? [inner] : { [step]: inner }),
    field ?? value,
  );
  return { ...(isPlain(nested) ? nested : { nested }), kind };
}
