import { SecretValue } from '../secrets/secret-value';

/** Whether a value is a token that is only known at synth. */
export function isUnresolved(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || SecretValue.isSecretValue(value)) return false;
  const token = value as { resolve?: unknown; produce?: unknown };
  return passes(() => !isPlain(value) && (typeof token.resolve === 'function' || typeof token.produce === 'function'));
}

/** Whether a value is a plain object (a literal, or from JSON) and not an instance of a class. */
export function isPlain(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) return false;
  try {
    if (Array.isArray(value)) return false;
    const prototype: unknown = Object.getPrototypeOf(value);
    // Objects of another realm (a test runner's sandbox, vm) have another Object.prototype, and it has no prototype
    // either.
    return prototype === null || Object.getPrototypeOf(prototype) === null;
  } catch {
    return false; // A proxy that cannot be read is refused like any other value.
  }
}

/** Whether a value passes a test. A value that throws during the test, such as a proxy, does not. */
export function passes(test: () => boolean): boolean {
  try {
    return test();
  } catch {
    return false;
  }
}
