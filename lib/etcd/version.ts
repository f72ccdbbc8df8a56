import { KvorumError, raise } from '../core/errors/error';
import { show } from '../core/errors/format';
import { hasMark } from '../core/mark';
import type { Schema } from '../core/schema/schema';
import { instance } from '../core/schema/schema';
import { ETCD } from './codes';
import type { RequiredRelease } from './patch-levels';
import { releaseRequiredBy, validatePatch } from './patch-levels';

/** The program that handles snapshot files. */
export type SnapshotTool = 'etcdctl' | 'etcdutl';

interface EtcdFacts {
  /**
   * The program that restores and inspects snapshots. The etcdctl of 3.6 can do neither: it prints its help and exits
   * 0.
   */
  readonly snapshotTool: SnapshotTool;
  /** The first patch level whose restore supports `--bump-revision` and `--mark-compacted`. */
  readonly bumpsSince: number;
  /** Whether a restore accepts an existing empty data directory. No version accepts one that is not empty. */
  readonly takesEmptyDirectory: boolean;
  /** Flags that kubeadm sets for the API server; in 3.6 they have their final names. */
  readonly serverFlags: readonly string[];
}

const EXPERIMENTAL = ['--experimental-initial-corrupt-check=true', '--experimental-watch-progress-notify-interval=5s'];
const FINAL = ['--feature-gates=InitialCorruptCheck=true', '--watch-progress-notify-interval=5s'];

// Observed on 3.4.23, 3.5.16 to 3.5.35, 3.6.14 to 3.6.16 and 3.7.3. The conformance suite runs the resulting commands.
const FACTS: Readonly<Record<number, EtcdFacts>> = {
  4: { snapshotTool: 'etcdctl', bumpsSince: 27, takesEmptyDirectory: false, serverFlags: EXPERIMENTAL },
  5: { snapshotTool: 'etcdutl', bumpsSince: 10, takesEmptyDirectory: true, serverFlags: EXPERIMENTAL },
  6: { snapshotTool: 'etcdutl', bumpsSince: 0, takesEmptyDirectory: true, serverFlags: FINAL },
  7: { snapshotTool: 'etcdutl', bumpsSince: 0, takesEmptyDirectory: true, serverFlags: FINAL },
};
const ETCD_VERSION = Symbol.for('kvorum/EtcdVersion');
const FORM = /^v?3\.(0|[1-9]\d?)(?:\.(0|[1-9]\d{0,3}))?(?:[-+][0-9A-Za-z.+-]*)?$/;

/**
 * A minor version of etcd. It determines which program restores a snapshot, and which flags exist. Use the version of
 * the running image or package, not the one that Kubernetes was built with.
 */
export class EtcdVersion {
  /** 3.4. `etcdctl` restores; the revision can only be bumped since 3.4.27. */
  public static readonly V3_4 = new EtcdVersion(4);
  /** 3.5. `etcdutl` restores. */
  public static readonly V3_5 = new EtcdVersion(5);
  /** 3.6. Only `etcdutl` restores: `etcdctl snapshot restore` exits 0 and does nothing. */
  public static readonly V3_6 = new EtcdVersion(6);
  /** 3.7. Same as 3.6. */
  public static readonly V3_7 = new EtcdVersion(7);

  /**
   * Parses a version number. A suffix is ignored.
   *
   * @param version `3.5`, `v3.5.30`, or the tag of an image such as `3.5.24-0`.
   * @throws KV4501 for a version that the library does not know.
   */
  public static of(version: string): EtcdVersion {
    const { minor, patch } = partsOf(version) ?? raise(unknown(version));
    return minor in FACTS ? new EtcdVersion(minor, patch) : raise(unknown(version));
  }

  /** All known versions, the oldest first. */
  public static all(): readonly EtcdVersion[] {
    return Object.keys(FACTS).map((minor) => new EtcdVersion(Number(minor)));
  }

  /** Whether `x` is a version, also one from another copy of the library. */
  public static isEtcdVersion(x: unknown): x is EtcdVersion {
    return hasMark(x, ETCD_VERSION);
  }

  private constructor(
    private readonly minor: number,
    /** The patch level; undefined if only the minor version is known. */
    public readonly patch?: number,
  ) {
    Object.defineProperty(this, ETCD_VERSION, { value: true });
  }

  /** The version number, for example `3.6`. */
  public get version(): string {
    return `3.${this.minor}`;
  }

  /** The name, for example `etcd 3.6`. */
  public get name(): string {
    return `etcd ${this.version}`;
  }

  /** The program that restores and inspects snapshots. */
  public get snapshotTool(): SnapshotTool {
    return this.factsOf().snapshotTool;
  }

  /**
   * Whether a restore can raise the revision (`--bump-revision`), so that caches do not mistake the old state for a
   * new one. Since 3.4.27 and 3.5.10.
   */
  public get bumpsRevision(): boolean {
    // Distributions still ship 3.4.23, so a bare 3.4 does not count as its newest patch level.
    const patch = this.patch ?? (this.minor === 4 ? 0 : Infinity);
    return patch >= this.factsOf().bumpsSince;
  }

  /** Whether a restore accepts an existing, empty data directory. No version accepts one that is not empty. */
  public get takesEmptyDirectory(): boolean {
    return this.factsOf().takesEmptyDirectory;
  }

  /**
   * Server flags for Kubernetes: etcd checks for corruption at start, and reports progress to watchers, so that the API
   * server knows whether its cache is up to date.
   */
  public get serverFlags(): readonly string[] {
    const { serverFlags } = this.factsOf();
    return this.isAtLeast('3.4.11') ? serverFlags : serverFlags.filter((flag) => !flag.includes('watch-progress'));
  }

  /**
   * Negative if this version is older than the other, positive if it is newer, 0 if they are equal. Patch versions are
   * ignored.
   */
  public compare(other: EtcdVersion): number {
    return this.minor - other.minor;
  }

  /**
   * Whether this version is the given one or a later one. Without a patch version, it counts as the newest of its minor
   * version.
   *
   * @param version `3.5` or `3.5.24`. It may be one that the library does not know.
   * @throws KV4501 when it is not a version number.
   */
  public isAtLeast(version: string): boolean {
    const { minor, patch = 0 } = partsOf(version) ?? raise(unknown(version));
    return this.minor === minor ? (this.patch ?? Infinity) >= patch : this.minor > minor;
  }

  /** Known bugs of this patch version that a later one has fixed. Empty if only the minor version is known. */
  public get knownFaults(): readonly string[] {
    return validatePatch(this.minor, this.patch);
  }

  /**
   * The release that members need before an upgrade to this minor version. Undefined if any will do.
   *
   * @internal
   */
  public get _requiredRelease(): RequiredRelease | undefined {
    return releaseRequiredBy(this.version);
  }

  /** The version number, for example `3.6`. */
  public toString(): string {
    return this.version;
  }

  private factsOf(): EtcdFacts {
    return FACTS[this.minor]!;
  }
}

/** The schema of an EtcdVersion prop. */
export const VERSION: Schema<EtcdVersion> = instance("EtcdVersion.V3_6, or EtcdVersion.of('3.6')", (value) =>
  EtcdVersion.isEtcdVersion(value),
);

/** The minor number of a string that looks like an etcd 3 version, whether or not the version is known. */
export function etcdMinor(version: unknown): number | undefined {
  return partsOf(version)?.minor;
}

function partsOf(version: unknown): { readonly minor: number; readonly patch?: number } | undefined {
  const [, minor, patch] = (typeof version === 'string' ? FORM.exec(version) : null) ?? [];
  if (minor === undefined) return undefined;
  return { minor: Number(minor), ...(patch !== undefined && { patch: Number(patch) }) };
}

function unknown(version: unknown): KvorumError {
  const known = Object.keys(FACTS).map((minor) => `3.${minor}`);
  return new KvorumError(ETCD.unknownVersion, undefined, {
    message: 'this etcd version is not supported',
    given: show(version),
    allowed: known.join(', '),
  });
}
