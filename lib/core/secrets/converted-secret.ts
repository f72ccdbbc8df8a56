import { CORE } from '../errors/codes';
import type { FindingDetails } from '../errors/error';
import { KvorumError, raise } from '../errors/error';
import { typeName } from '../errors/type-name';

/** Runs a user function. Its error is not passed on, because it may quote the value. */
function convertOrRaise(source: string, action: () => unknown): unknown {
  try {
    return action();
  } catch {
    return raise(invalidSecretError({ message: `the secret ${source} cannot be converted to the required format` }));
  }
}

/**
 * Runs a user function that converts a secret, and returns its result.
 *
 * @param source Where the secret comes from.
 * @param values The values that the function gets. No error quotes them.
 * @throws KV1103 if the function rejects them, or returns nothing that can be written.
 */
export function runConversion(source: string, values: readonly string[], convert: () => unknown): string {
  const made = convertOrRaise(source, convert);
  if (typeof made === 'string' && made !== '') return made;
  if (made === '')
    return raise(
      invalidSecretError({ message: `the secret ${source} is empty after conversion to the required format` }),
    );
  const expected: unknown = typeof made === 'object' && made !== null ? (made as { expected?: unknown }).expected : '';
  if (typeof expected !== 'string' || expected === '') {
    return raise(
      invalidSecretError({ message: `the secret ${source} was converted to ${typeName(made)}`, allowed: 'a string' }),
    );
  }
  const message = `the secret ${source} does not have the required format`;
  const isShown = !values.some((value) => hasSecretFragment(expected, value));
  return raise(invalidSecretError({ message, ...(isShown && { allowed: expected }) }));
}

// A format description is one sentence.
const LONGEST_FORM = 500;

/**
 * Whether a string contains part of a secret: four consecutive characters, or eight for a long secret, where four could
 * match by chance.
 */
function hasSecretFragment(text: string, value: string): boolean {
  const run = Math.min(value.length, value.length < 64 ? 4 : 8);
  if (text.length > LONGEST_FORM) return true;
  for (let i = 0; i + run <= text.length; i++) if (value.includes(text.slice(i, i + run))) return true;
  return false;
}

function invalidSecretError(details: FindingDetails): KvorumError {
  return new KvorumError(CORE.secretInvalid, undefined, details);
}
