import type { ClusterRecord } from '../changes/lock/cluster-record';
import { digestOf } from '../core/digest';
import type { ClusterDescription } from '../roles/cluster-description';

/** Computes the digests of files and machine configs, which do not depend on where the cluster's keys come from. */
export class OutputDigests {
  public constructor(
    private readonly deployed: ClusterRecord | undefined,
    private readonly descriptions: readonly ClusterDescription[],
  ) {}

  /** The digest for a key of `ClusterRecord.objects`. */
  public ofObject(key: string, value: unknown): string {
    return this.compute(value, 12, this.deployed?.objects[key]);
  }

  /** The digest for `ClusterRecord.machines`. */
  public ofEntry(host: string, name: string, entry: unknown): string {
    const recorded = this.deployed?.machines?.[name];
    return this.compute(entry, 8, typeof recorded === 'object' ? recorded[host] : recorded);
  }

  private compute(value: unknown, digits: number, recorded: string | undefined): string {
    const json = JSON.stringify(value);
    // A lock may have the digest of the text as it is, with the source of the keys.
    if (recorded !== undefined && recorded === digestOf(json, digits)) return recorded;
    return digestOf(
      this.descriptions.reduce((text, one) => one._normalize?.(text) ?? text, json),
      digits,
    );
  }
}
