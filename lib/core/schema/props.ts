import { CORE } from '../errors/codes';
import type { Diagnostic } from '../errors/diagnostic';
import { throwIfProblems } from '../errors/diagnostic';
import { KvorumError, raise } from '../errors/error';
import { typeName } from '../errors/format';
import { ANY_TARGET, checkSchema } from './check-schema';
import type { AnyField, Field, Schema } from './schema';
import { instance } from './schema';
import { snapshot } from './snapshot';
import { isPlain } from './type-guards';

/**
 * Copies the props of a construct, reading each one once.
 *
 * @param table The schema with their names and types. It requires no prop: a missing prop is reported where it is used.
 * @throws KV1203 if the props are not an object, or cannot be read. The value is not shown, because it may be a
 * misplaced secret. KV12xx for what the schema rejects.
 */
export function copyProps<T extends object>(path: string, props: T | undefined, table?: Schema<Partial<T>>): T {
  const given = readProps(path, props ?? ({} as T));
  if (table !== undefined) throwIfProblems(path, checkSchema(table, given, '', ANY_TARGET));
  return given;
}

/**
 * Like `copyProps`, for props that are required.
 *
 * @throws KV1203 when they are not an object, or cannot be read.
 */
export function readProps<T extends object>(path: string, props: T): T {
  const given = snapshot(props, path);
  if (isPlain(given)) return given as T;
  const details = { message: `the props are ${typeName(given)}`, given: typeName(given), allowed: 'an object' };
  return raise(new KvorumError(CORE.wrongType, path, details));
}

/**
 * Reads the props of a call once and checks them against their schema.
 *
 * @param path The construct path, or an empty string for values without a construct.
 * @param table The schema.
 * @param props The given props.
 * @param validate Returns problems that no schema can express. Only called if the schema check passes.
 * @throws KV12xx with all problems in one error.
 */
export function checkProps<T extends object>(
  path: string,
  table: Schema<T>,
  props: T,
  validate: (props: T) => readonly Diagnostic[] = () => [],
): T {
  const given = readProps(path, props);
  const problems = checkSchema(table, given, '', ANY_TARGET);
  throwIfProblems(path, problems.length > 0 ? problems : validate(given));
  return given;
}

// A field for props that are checked where they are used. Unlike `text()` and `flag()`, it rejects lazy values, because
// a construct reads its props immediately. It never shows a value, which may be a misplaced secret.
function opaque(allowed: string, fits: (value: unknown) => boolean): AnyField & { readonly required: false } {
  return { required: false, shape: instance(allowed, fits) };
}

/** Any value. */
export const ANYTHING = opaque('anything', () => true);
/** An object with any fields. */
export const OBJECT = opaque('an object', isPlain);
/** A list of anything. */
export const LIST = opaque('a list', Array.isArray);
/** Any string. */
export const TEXT: Field<string, false> = opaque('a string', (value) => typeof value === 'string');
/** True or false. */
export const FLAG: Field<boolean, false> = opaque('true or false', (value) => typeof value === 'boolean');
