import { CORE } from '../errors/codes';
import type { Diagnostic } from '../errors/diagnostic';
import { onceFor } from '../once-for';
import { isPlain } from '../schema/check-schema';
import type { AnySchema, ObjectSchema, SecretSchema } from '../schema/schema';
import { withoutByteOrderMark } from '../values/saved-text';
import { SecretValue } from './secret-value';

/**
 * Wraps every secret field of a value in a SecretValue. Strings become secrets, and required formats are checked when
 * the secrets are resolved. Only objects that contain secrets are copied.
 *
 * @param shape The schema of the value.
 * @param value A value that matches the schema.
 */
export function wrapSecrets(shape: AnySchema, value: unknown): unknown {
  return walk(shape, value, '', wrapSecret);
}

/**
 * Validates secrets that are written in the program as strings. Other secrets are only known when they are resolved.
 *
 * @param shape The schema of the value.
 * @param value A value that matches the schema.
 * @param at The path of the value.
 */
export function validateLiteralSecret(shape: AnySchema, value: unknown, at: string): readonly Diagnostic[] {
  const problems: Diagnostic[] = [];
  walk(shape, value, at, ({ check, tidy = withoutByteOrderMark }, given, siblings, property) => {
    const expected = typeof given === 'string' ? check?.(tidy(given), siblings) : undefined;
    if (expected !== undefined) {
      const details = { message: 'the secret does not have the required format', property, allowed: expected };
      problems.push({ type: CORE.secretInvalid, details });
    }
    return given;
  });
  return problems;
}

/**
 * Lists the secrets in a value that matches a schema.
 *
 * @param shape The schema of the value.
 * @param value The value, with its secrets wrapped.
 */
export function collectSecrets(shape: AnySchema, value: unknown): readonly SecretValue[] {
  const found: SecretValue[] = [];
  walk(shape, value, '', (_secret, given) => {
    if (SecretValue.isSecretValue(given)) found.push(given);
    return given;
  });
  return found;
}

/**
 * Replaces every secret in a value. Only objects that contain secrets are copied.
 *
 * @param shape The schema of the value.
 * @param value The value, with its secrets wrapped.
 * @param text Returns the replacement for a secret.
 */
export function replaceSecrets(shape: AnySchema, value: unknown, text: (secret: SecretValue) => string): unknown {
  return walk(shape, value, '', (_secret, given) => (SecretValue.isSecretValue(given) ? text(given) : given));
}

function wrapSecret({ check, tidy = withoutByteOrderMark }: SecretSchema, given: unknown, siblings: Siblings): unknown {
  const secret = typeof given === 'string' ? SecretValue.unsafePlainText(given) : given;
  if (!SecretValue.isSecretValue(secret)) return secret;
  return secret._tidied(tidy).checked((value) => check?.(value, siblings));
}

type Siblings = Readonly<Record<string, unknown>>;
type Visit = (secret: SecretSchema, given: unknown, siblings: Siblings, at: string) => unknown;

function walk(shape: AnySchema, value: unknown, at: string, visit: Visit, siblings: Siblings = {}): unknown {
  if (shape.type === 'secret') return visit(shape, value, siblings, at);
  if (shape.type === 'list' && Array.isArray(value)) {
    return value.map((item: unknown, i) => walk(shape.item, item, `${at}[${i}]`, visit, siblings));
  }
  if (shape.type !== 'object' || !isPlain(value)) return value;
  const fields = secretFields(shape.fields);
  if (fields.length === 0) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const [key, inner] of fields) {
    const given = copy[key];
    if (given === undefined || given === null) continue;
    copy[key] = walk(inner, given, at === '' ? key : `${at}.${key}`, visit, value);
  }
  return copy;
}

/** The fields of a schema that are secrets or contain secrets. Most schemas have none. */
const secretFields = onceFor((fields: ObjectSchema['fields']): readonly (readonly [string, AnySchema])[] =>
  Object.entries(fields).flatMap(([key, { shape }]) => (leadsToSecret(shape) ? [[key, shape] as const] : [])),
);

function leadsToSecret(shape: AnySchema): boolean {
  if (shape.type === 'list') return leadsToSecret(shape.item);
  return shape.type === 'secret' || (shape.type === 'object' && secretFields(shape.fields).length > 0);
}
