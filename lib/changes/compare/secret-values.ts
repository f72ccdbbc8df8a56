import { isPlain } from '../../core/schema/type-guards';
import { hasPlainSecret } from '../../core/secrets/secrets-in-object';
import type { Change } from '../change';

const STEP = /"(?:[^"\\]|\\.){0,200}"|[^.[\]]+/g;

/**
 * Removes the values from a change if one of them has a secret in plain text. A program can write one into a field that
 * no schema marks, such as the settings of an unknown module.
 */
export function withoutSecretValues<T extends Pick<Change, 'property' | 'before' | 'after'>>(
  kind: string,
  change: T,
): T {
  const { before, after, ...others } = change;
  const steps = change.property?.match(STEP)?.map((step) => step.replace(/^"|"$/g, '')) ?? [];
  const isSecret = (value: unknown): boolean => {
    // In the path of a name-value pair, the name comes before `value`.
    const field = steps.at(-1) === 'value' ? { name: steps.at(-2), value } : undefined;
    const nested = (field === undefined ? steps : steps.slice(0, -1)).reduceRight<unknown>(
      (inner, step) => (/^\d+$/.test(step) ? [inner] : { [step]: inner }),
      field ?? value,
    );
    return hasPlainSecret({ ...(isPlain(nested) ? nested : { nested }), kind });
  };
  return [before, after].some((value) => value !== undefined && isSecret(value)) ? (others as T) : change;
}
