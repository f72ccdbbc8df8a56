import { randomUUID } from 'node:crypto';

import type { ApiObject, IResolver, ResolutionContext } from 'cdk8s';

import { SecretValue } from '../../core';
import { LOST_KEY } from '../../core/schema/lost-text';

export { hasPlaceholder } from '../../core/secrets/secret-value';

/** A failure of a lazy value, kept because cdk8s turns every error of an object into a single string. */
export interface ResolveFailure {
  readonly object: ApiObject;
  readonly key: readonly string[];
  readonly error: unknown;
}

/**
 * Markers that stand for values that are not plain data while a manifest is rendered.
 *
 * Secrets are not resolved at that time, so no string in cdk8s, a resolver or an error can contain one. Each marker is
 * replaced by its value when the file is written.
 */
export class Markers {
  private readonly values: (SecretValue | undefined)[] = [];
  // Markers contain a random number, because a string that imitated a marker would be replaced with the secret's value.
  // The number is never written, because all markers are replaced.
  private readonly start = `${RESERVED}${randomUUID()}:`;
  private readonly marker = new RegExp(`${this.start}(\\d+)${END}`, 'g');

  /** The marker for a secret, or for a Terraform value if no secret is given. */
  public mark(value?: SecretValue): string {
    this.values.push(value);
    return `${this.start}${this.values.length - 1}${END}`;
  }

  /** Whether a string contains a marker from this synth. */
  public isIn(text: string): boolean {
    return text.includes(this.start);
  }

  /** The secrets behind the markers in a string, in order of appearance. */
  public find(text: string): readonly (SecretValue | undefined)[] {
    return [...text.matchAll(this.marker)].map((m) => this.values[Number(m[1])]);
  }

  /** Replaces every marked secret in a string. */
  public replace(text: string, reveal: (secret: SecretValue) => string): string {
    return text.replace(this.marker, (_, index: string) => {
      const value = this.values[Number(index)];
      return value === undefined ? TERRAFORM_VALUE : reveal(value);
    });
  }
}

// Two code points of the private use area: manifests do not contain them, and every YAML writer and JSON copy keeps
// them.
const RESERVED = '\uE0F0';
const END = '\uE0F1';
const TERRAFORM_VALUE = '<terraform>';

/** Whether a string contains a character that is reserved for markers. */
export function hasReservedChar(text: string): boolean {
  return text.includes(RESERVED) || text.includes(END);
}

/**
 * The only resolver of ClusterApp. It handles secrets and Terraform values, and passes everything else to the resolvers
 * that the app would otherwise have.
 */
export class ValueResolver implements IResolver {
  /** Set while a synth renders the app. Outside of it, a secret turns into its placeholder. */
  public markers: Markers | undefined;
  /** The object that is being rendered. A lazy value may render another one meanwhile. */
  public current: ApiObject | undefined;
  /** Secrets of other objects that were marked while the current object was being rendered. */
  public readonly borrowed: SecretValue[] = [];
  /** The failures of the current synth. */
  public readonly failures: ResolveFailure[] = [];

  /**
   * @param inner The resolvers of the app: the user's own, then those of cdk8s.
   * @param hasOwn Whether the user gave any.
   */
  public constructor(
    private readonly inner: readonly IResolver[],
    private readonly hasOwn: boolean,
  ) {}

  public resolve(context: ResolutionContext): void {
    const value = context.value as unknown;
    const isPlain = typeof value !== 'object' && typeof value !== 'function';
    // The resolvers of cdk8s look at objects only; most values of a manifest are not objects.
    if (isPlain && !this.hasOwn) return;
    if (SecretValue.isSecretValue(value)) {
      if (this.current !== undefined && this.current !== context.obj) this.borrowed.push(value);
      context.replaceValue(this.markers?.mark(value) ?? value.placeholder);
      return;
    }
    // After this, cdk8s copies objects key by key, and would silently drop this key.
    if (typeof value === 'object' && value !== null && Object.hasOwn(value, LOST_KEY)) {
      const error = new Error(`it holds the key ${LOST_KEY}, which is lost when objects are copied`);
      if (this.markers !== undefined) this.failures.push({ object: context.obj, key: context.key, error });
      throw error;
    }
    if (isTerraformToken(value)) {
      context.replaceValue(this.markers?.mark() ?? TERRAFORM_VALUE);
      return;
    }
    try {
      for (const resolver of this.inner) {
        resolver.resolve(context);
        if (context.replaced) return;
      }
    } catch (error) {
      if (this.markers !== undefined) this.failures.push({ object: context.obj, key: context.key, error });
      throw error;
    }
  }
}

/** cdktf tokens record where they were created. No other resolvable value does. */
function isTerraformToken(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || !('resolve' in value)) return false;
  return typeof value.resolve === 'function' && 'creationStack' in value;
}
