import type { Dialect, Spec } from './versions';
import { DIALECTS, FIRST_IGNITION, formatSpec, isExperimental } from './versions';

/** The first Ignition release that supports the output of a Butane version. */
export function ignitionFor({ spec }: Pick<Dialect, 'spec'>): string {
  return FIRST_IGNITION[spec] ?? '';
}

/** Whether `version` is `other` or later. Both are `major.minor.patch`, and trailing numbers may be omitted. */
export function isVersionAtLeast(version: string, other: string): boolean {
  const [a, b] = [version, other].map((text) => text.split('.').map(Number));
  for (let i = 0; i < 3; i++) {
    const difference = (a?.[i] ?? 0) - (b?.[i] ?? 0);
    if (difference !== 0) return difference > 0;
  }
  return true;
}

/** The newest stable version of a variant whose spec an image supports, if any. */
export function newestDialect(variant: string, reads: (spec: Spec) => boolean): Dialect | undefined {
  return DIALECTS.filter((d) => d.variant === variant && !isExperimental(d) && reads(d.spec)).at(-1);
}

const FORM = /^(?:2\.\d{1,4}(?:\.\d{1,4})?|3\.\d(?:\.0)?|3\.\d\.0-experimental)$/;

/** The Ignition in an image: its release, or the newest spec that it supports. */
export class ImageIgnition {
  /** A short description of the expected format. */
  public static readonly form = 'a version of Ignition, such as 2.14, or the newest spec that it reads, such as 3.3.0';

  /** Parses a string such as `2.14` or `3.3.0`; undefined for any other string. */
  public static of(version: string): ImageIgnition | undefined {
    return FORM.test(version) ? new ImageIgnition(version) : undefined;
  }

  private constructor(private readonly version: string) {}

  /** Whether it supports a spec. */
  public reads(spec: Spec): boolean {
    const { version } = this;
    if (version.startsWith('2.')) return isVersionAtLeast(version, ignitionFor({ spec }));
    const newest = Number(version.split('.')[1]);
    // An experimental spec is not ordered among the others: it needs an exact match.
    return formatSpec(spec).endsWith('.0') ? spec <= newest : formatSpec(spec) === version;
  }

  /** `Ignition 2.14`, or `Ignition for the spec 3.3.0`. */
  public toString(): string {
    return this.version.startsWith('2.') ? `Ignition ${this.version}` : `Ignition for the spec ${this.version}`;
  }
}
