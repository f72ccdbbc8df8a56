import { CORE } from '../errors/codes';
import { KvorumError, raise } from '../errors/error';
import { propertyPath, typeName } from '../errors/format';
import { SecretValue } from '../secrets/secret-value';
import { isPlain } from './check-schema';

// etcd accepts requests of up to 1.5 MiB, and a field takes at least six bytes.
const MOST_VALUES = 250_000;
// Deeper than any schema.
const DEEPEST = 100;

/**
 * Copies the user's value as plain data, reading every property exactly once.
 *
 * Properties that are undefined or null are omitted from objects. Class instances (secrets, lazy values, constructs)
 * are kept as they are.
 *
 * @param value The user's value.
 * @param path The construct path for errors about the value and its secrets.
 * @param at The property that holds the value, if it is not the whole props object.
 * @throws KV1203 for a value that is circular, is too large for the API server, or cannot be read.
 */
export function snapshot(value: unknown, path: string, at?: string): unknown {
  return new Copier(path, at === undefined ? [] : [at]).copy(value);
}

/**
 * Makes errors about secrets name the prop in the program. A strategy's secrets are read before it has a cluster.
 *
 * @param path The construct that the value was given to.
 * @param at The property that holds the value.
 */
export function placeSecrets(value: unknown, path: string, at: string): void {
  snapshot(value, path, at);
}

class Copier {
  private readonly above: unknown[] = [];
  private count = 0;

  /**
   * @param steps The keys and indexes that lead to the value being read. They are only joined into a path for an error,
   * which is rare.
   */
  public constructor(
    private readonly path: string,
    private readonly steps: (string | number)[],
  ) {}

  public copy(value: unknown): unknown {
    try {
      return this.inside(value);
    } catch (e) {
      if (KvorumError.isKvorumError(e)) throw e;
      return this.refuse(`the value cannot be read: ${e instanceof Error ? e.message : typeName(e)}`);
    }
  }

  private inside(value: unknown): unknown {
    const isList = Array.isArray(value);
    if (!isList && !isPlain(value)) {
      // Some proxies throw when inspected. That must happen here, not where the value is used.
      if (typeof value === 'object' && value !== null) Object.getPrototypeOf(value);
      if (this.path !== '' && value instanceof SecretValue) value._givenAt(this.path, this.property);
      return value;
    }
    if (this.above.includes(value)) return this.refuse('the object contains itself');
    if (this.above.length >= DEEPEST) return this.refuse(`the object is more than ${DEEPEST} levels deep`);
    this.above.push(value);
    const copied = isList ? this.list(value) : this.object(value);
    this.above.pop();
    return copied;
  }

  private list(value: readonly unknown[]): unknown[] {
    this.add(value.length);
    return Array.from(value, (item, i) => {
      this.steps.push(i);
      const copied = this.inside(item);
      this.steps.pop();
      return copied;
    });
  }

  private object(value: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
    const keys = Object.keys(value);
    this.add(keys.length);
    const copy: Record<string, unknown> = {};
    for (const key of keys) {
      this.steps.push(key);
      const copied = this.inside(value[key]);
      this.steps.pop();
      if (copied === undefined || copied === null) continue;
      if (key !== '__proto__') copy[key] = copied;
      else Object.defineProperty(copy, key, { value: copied, enumerable: true, configurable: true, writable: true });
    }
    return copy;
  }

  private add(values: number): void {
    this.count += values;
    if (this.count > MOST_VALUES) this.refuse(`the object holds more than ${MOST_VALUES} values`);
  }

  private get property(): string {
    return this.steps.reduce<string>(
      (at, step) => (typeof step === 'number' ? `${at}[${step}]` : propertyPath(at, step)),
      '',
    );
  }

  private refuse(message: string): never {
    const { property } = this;
    return raise(new KvorumError(CORE.wrongType, this.path, { message, ...(property === '' ? {} : { property }) }));
  }
}
