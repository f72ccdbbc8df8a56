/**
 * The library's internal form of both Butane and Ignition configs: values by Butane's names. Unset fields are absent.
 * Integers that a number cannot hold exactly are bigints.
 */
export type Value = string | number | bigint | boolean | ConfigObject | readonly Value[];

/** A value that is neither an object nor a list. */
export type Scalar = string | number | bigint | boolean;

export function formatScalar(value: Scalar): string {
  return String(value);
}

/** An object of a config. */
export interface ConfigObject {
  [name: string]: Value | undefined;
}

/** The string value of a field; undefined if it is not set. */
export function stringValueOf(object: ConfigObject | undefined, name: string): string | undefined {
  return object?.[name] as string | undefined;
}

/** The numeric value of a field. */
export function numberOf(object: ConfigObject | undefined, name: string): number | bigint | undefined {
  return object?.[name] as number | bigint | undefined;
}

/** Whether a field is set to true. */
export function isTrue(object: ConfigObject | undefined, name: string): boolean {
  return object?.[name] === true;
}

/** The object value of a field. */
export function objectOf(object: ConfigObject | undefined, name: string): ConfigObject | undefined {
  return object?.[name] as ConfigObject | undefined;
}

/** The objects of a list; empty if it is not set. */
export function objectsOf(object: ConfigObject | undefined, name: string): readonly ConfigObject[] {
  return (object?.[name] as readonly ConfigObject[] | undefined) ?? NONE;
}

/** The strings of a list; empty if it is not set. */
export function textsOf(object: ConfigObject | undefined, name: string): readonly string[] {
  return (object?.[name] as readonly string[] | undefined) ?? NO_TEXTS;
}

const NONE: readonly ConfigObject[] = [];
const NO_TEXTS: readonly string[] = [];

/** Whether a value has nothing set in it. */
export function isEmptyValue(value: Value | undefined): boolean {
  if (value === undefined) return true;
  if (Array.isArray(value)) return value.length === 0;
  if (typeof value !== 'object') return false;
  for (const key in value as ConfigObject) if (!isEmptyValue((value as ConfigObject)[key])) return false;
  return true;
}
