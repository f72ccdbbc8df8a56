import type { IConstruct } from 'constructs';

import { requireConstruct } from '../core/construct-path';
import { CORE } from '../core/errors/codes';
import { KvorumError, raise } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import { show } from '../core/errors/format';
import { hasMark } from '../core/mark';
import { EtcdVersion } from '../etcd/version';
import { clusterOfMember } from '../topology/cluster-mark';
import { DECKHOUSE } from './codes';
import type { TypedModule } from './known-releases';
import { factsOf, KNOWN_MINORS, NEWEST_MINOR, OLDEST_MINOR } from './known-releases';
import type { ReleaseFeature } from './release-features';
import { releaseHas } from './release-features';

export type { TypedModule };

const RELEASE = Symbol.for('kvorum/DeckhouseRelease');
const RELEASE_OF = Symbol.for('kvorum/DeckhouseReleaseOf');
const VERSION = /^v?1\.([1-9]\d{0,2})(?:\.(\d+))?$/;

/**
 * A release of the Deckhouse Kubernetes Platform, for which objects are written. Fields, API versions and the
 * versions of module settings differ between releases. Set the release once, on the cluster or with `setFor`; the
 * constructs below it write the format of this release.
 */
export class DeckhouseRelease {
  /** 1.66, November 2024. */
  public static readonly V1_66 = new DeckhouseRelease(66);
  /** 1.67, December 2024. */
  public static readonly V1_67 = new DeckhouseRelease(67);
  /** 1.68, early 2025. */
  public static readonly V1_68 = new DeckhouseRelease(68);
  /** 1.69, April 2025. */
  public static readonly V1_69 = new DeckhouseRelease(69);
  /** 1.70, June 2025. */
  public static readonly V1_70 = new DeckhouseRelease(70);
  /** 1.71, July 2025. */
  public static readonly V1_71 = new DeckhouseRelease(71);
  /** 1.72, between 1.71 and 1.74. */
  public static readonly V1_72 = new DeckhouseRelease(72);
  /** 1.73, between 1.71 and 1.74. */
  public static readonly V1_73 = new DeckhouseRelease(73);
  /** 1.74, December 2025. */
  public static readonly V1_74 = new DeckhouseRelease(74);
  /** 1.75, March 2026. */
  public static readonly V1_75 = new DeckhouseRelease(75);
  /** 1.76, May 2026. */
  public static readonly V1_76 = new DeckhouseRelease(76);
  /** 1.77, summer 2026. */
  public static readonly V1_77 = new DeckhouseRelease(77);
  /** 1.78. The library's schemas for it come from its release notes and individual schema files. */
  public static readonly V1_78 = new DeckhouseRelease(78);

  /** The release of constructs that set none: the newest one whose schemas were read from its own branch. */
  public static readonly DEFAULT = DeckhouseRelease.V1_76;

  /**
   * Parses a release number. A patch selects the installer of a new cluster. It does not upgrade a running one.
   *
   * A release that is newer than the library is checked like the newest known one, but unknown fields and values are warnings.
   *
   * @param version `1.76`, `v1.76`, or `1.76.3`.
   * @throws KV3001 for a release before 1.66, or a string that is not a release number.
   */
  public static of(version: string): DeckhouseRelease {
    const minor = deckhouseMinor(version);
    if (minor === undefined || minor < OLDEST_MINOR) raise(unknown(version));
    const patch = VERSION.exec(version)?.[2];
    return new DeckhouseRelease(minor, patch === undefined ? undefined : Number(patch));
  }

  /** All known releases, the oldest first. */
  public static all(): readonly DeckhouseRelease[] {
    return KNOWN_MINORS.map((minor) => new DeckhouseRelease(minor));
  }

  /** Whether `x` is a release, also one from another copy of the library. */
  public static isDeckhouseRelease(x: unknown): x is DeckhouseRelease {
    return hasMark(x, RELEASE);
  }

  /**
   * The release for which a construct writes: the release of the nearest scope that has one, otherwise the default.
   * Using the default causes one warning per app, at the first scope that used it. Acknowledge the warning at that
   * scope or above.
   */
  public static for(scope: IConstruct): DeckhouseRelease {
    const found = DeckhouseRelease.find(scope);
    if (found !== undefined) return found;
    warnOnce(scope);
    return DeckhouseRelease.DEFAULT;
  }

  /** The release of the nearest scope that has one; undefined if there is none. */
  public static find(scope: IConstruct): DeckhouseRelease | undefined {
    for (let at: IConstruct | undefined = requireConstruct(scope); at !== undefined; at = scopeOf(at)) {
      const release = (at as { [RELEASE_OF]?: DeckhouseRelease })[RELEASE_OF];
      if (release !== undefined) return release;
    }
    return undefined;
  }

  private constructor(
    private readonly minor: number,
    /** The patch that was named: 3 for `1.76.3`, and undefined for `1.76`. */
    public readonly patch?: number,
  ) {
    Object.defineProperty(this, RELEASE, { value: true });
  }

  /** The number of the release, for example `1.76`. */
  public get version(): string {
    return `1.${this.minor}`;
  }

  /** The newest patch of this minor release that the library knows; 0 if it knows none. */
  public get newestKnownPatch(): number {
    return factsOf(this.minor).newestPatch;
  }

  /** The number with the named patch, or else with the newest known one, for example `1.76.18`. */
  public get patchVersion(): string {
    return `${this.version}.${this.patch ?? this.newestKnownPatch}`;
  }

  /** The name of the release, for example `Deckhouse 1.76`. */
  public get name(): string {
    return `Deckhouse ${this.version}`;
  }

  /** Whether the release is newer than this version of the library, in which case the data of `knownVersion` applies. */
  public get isNewerThanKnown(): boolean {
    return this.minor > NEWEST_MINOR;
  }

  /** The release whose data applies: this one, or the newest that the library supports. */
  public get knownVersion(): string {
    return `1.${Math.min(this.minor, NEWEST_MINOR)}`;
  }

  /** Sets the release for everything below a scope. The nearest scope wins. */
  public setFor(scope: IConstruct): void {
    Object.defineProperty(requireConstruct(scope), RELEASE_OF, { value: this, configurable: true });
  }

  /**
   * Negative when this release is older than the other, positive when newer, 0 when they are the same. Patches are ignored.
   *
   * @throws KV3001 when the other is not a release.
   */
  public compare(other: DeckhouseRelease): number {
    if (!DeckhouseRelease.isDeckhouseRelease(other)) raise(unknown(other));
    return this.minor - other.minor;
  }

  /**
   * Whether this release is the given one or a later one. Patches are ignored.
   *
   * @param release For example `1.71`. It may be unknown to the library.
   * @throws KV3001 if it is not a release number.
   */
  public isAtLeast(release: string): boolean {
    return this.minor >= (deckhouseMinor(release) ?? raise(unknown(release)));
  }

  /**
   * Whether the release has a feature, at its `patchVersion`.
   *
   * @internal
   */
  public has(feature: ReleaseFeature): boolean {
    return releaseHas(this.patchVersion, feature);
  }

  /** The newest version of a module's settings that this release supports. */
  public settingsVersion(module: TypedModule): number {
    return factsOf(this.minor).settings[module];
  }

  /** Kubernetes versions that this release supports, the oldest first, for example `1.31`. */
  public get kubernetesVersions(): readonly string[] {
    const [first, last] = factsOf(this.minor).kubernetes;
    return Array.from({ length: last - first + 1 }, (_, i) => `1.${first + i}`);
  }

  /** The Kubernetes version that `Automatic` means in this release. */
  public get defaultKubernetesVersion(): string {
    return `1.${factsOf(this.minor).defaultKubernetes}`;
  }

  /** The etcd version of this release: 3.6 from 1.71. It determines how to restore a snapshot. */
  public get etcdVersion(): EtcdVersion {
    return this.has('etcd3_6') ? EtcdVersion.V3_6 : EtcdVersion.V3_5;
  }

  /** The number of the release, for example `1.76`. */
  public toString(): string {
    return this.version;
  }
}

/** The release that a construct is written for: the given one, else that of its scope. */
export function targetOf(scope: IConstruct, release: unknown): DeckhouseRelease {
  if (release === undefined) return DeckhouseRelease.for(scope);
  if (DeckhouseRelease.isDeckhouseRelease(release)) return release;
  return raise(
    new KvorumError(CORE.wrongType, scope, {
      message: 'the release is not a DeckhouseRelease',
      property: 'release',
      given: show(release),
      allowed: "DeckhouseRelease.V1_76, or DeckhouseRelease.of('1.76')",
    }),
  );
}

function deckhouseMinor(version: unknown): number | undefined {
  const minor = typeof version === 'string' ? VERSION.exec(version)?.[1] : undefined;
  return minor === undefined ? undefined : Number(minor);
}

function unknown(version: unknown): KvorumError {
  return new KvorumError(DECKHOUSE.unknownRelease, undefined, {
    message: 'the library does not know this Deckhouse release',
    given: show(version),
    allowed: `1.${OLDEST_MINOR} and later`,
  });
}

// The root constructs of programs that were already warned.
const warned = new WeakSet<IConstruct>();

function warnOnce(scope: IConstruct): void {
  const { root } = scope.node;
  if (warned.has(root)) return;
  warned.add(root);
  Findings.of(scope).report(DECKHOUSE.releaseNotNamed, {
    message: `no Deckhouse release was set: objects are written for ${DeckhouseRelease.DEFAULT.version}`,
    fix: `set it: new Deckhouse({ release: DeckhouseRelease.of('...') }), or DeckhouseRelease.of('...').setFor(chart)`,
  });
}

/** A chart or stack that belongs to a cluster inherits the cluster's release. */
function scopeOf(construct: IConstruct): IConstruct | undefined {
  return clusterOfMember(construct) ?? construct.node.scope;
}
