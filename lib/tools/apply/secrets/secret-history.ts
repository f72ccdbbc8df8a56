import { createHmac, randomBytes } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';

import { fieldsAt, itemsAt, stringAt } from '../../../core/schema/fields-at';

/** A secret value, and where the cluster has it: an object's key or a host, and a path. */
export interface PlacedValue {
  readonly place: string;
  readonly value: unknown;
}

/** Whether a value is the last one that `apply` has seen in its place, an earlier one, or neither. */
export type Age = 'current' | 'former' | 'new' | 'unknown place';

const KEPT_VALUES = 20;
const MAX_UNPACKED_BYTES = 2 ** 26;

/**
 * The values that the secrets of a cluster have had, as salted digests. The lock has nothing about secret values, so only
 * this tells a stale file from a rotation. It is stored in the cluster, in a Secret.
 */
export class SecretHistory {
  /** The reverse of `pack`. An empty or damaged text gives an empty history. */
  public static unpack(packed: string): SecretHistory {
    try {
      const text = gunzipSync(Buffer.from(packed, 'base64'), { maxOutputLength: MAX_UNPACKED_BYTES }).toString();
      const stored: unknown = JSON.parse(text);
      const places = Object.entries(fieldsAt(stored, 'places'));
      const digests = new Map(places.map(([place, list]) => [place, itemsAt(list).map(String)]));
      return new SecretHistory(stringAt(stored, 'salt') ?? '', digests);
    } catch {
      return new SecretHistory(randomBytes(16).toString('hex'), new Map());
    }
  }

  /** @param digests The newest comes first. */
  private constructor(
    private readonly salt: string,
    private readonly digests: ReadonlyMap<string, readonly string[]>,
  ) {}

  public ageOf(placed: PlacedValue): Age {
    const index = this.digests.get(placed.place)?.indexOf(this.digestOf(placed));
    if (index === undefined) return 'unknown place';
    return index < 0 ? 'new' : index === 0 ? 'current' : 'former';
  }

  /** The history in which these values are current. It is the same object if they are already. */
  public with(values: readonly PlacedValue[]): SecretHistory {
    const added = values.filter((placed) => this.ageOf(placed) !== 'current');
    if (added.length === 0) return this;
    const digests = new Map(this.digests);
    for (const placed of added) {
      const known = new Set([this.digestOf(placed), ...(digests.get(placed.place) ?? [])]);
      digests.set(placed.place, [...known].slice(0, KEPT_VALUES));
    }
    return new SecretHistory(this.salt, digests);
  }

  /** JSON, in gzip and base64. */
  public pack(): string {
    return gzipSync(JSON.stringify({ salt: this.salt, places: Object.fromEntries(this.digests) })).toString('base64');
  }

  private digestOf({ place, value }: PlacedValue): string {
    return createHmac('sha256', this.salt)
      .update(JSON.stringify([place, value]))
      .digest('hex')
      .slice(0, 12);
  }
}
