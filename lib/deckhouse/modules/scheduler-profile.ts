import type { DeckhouseRelease } from '../release';
import type { ReleaseFeature } from '../release-features';
import { firstReleaseWith } from '../release-features';

/**
 * A scheduler profile of Deckhouse. A Pod selects it with `schedulerName`.
 *
 * @example
 * spec: { schedulerName: SchedulerProfile.HIGH_NODE_UTILIZATION.schedulerName, ... }
 */
export class SchedulerProfile {
  /** Spreads Pods over the nodes. */
  public static readonly DEFAULT = new SchedulerProfile('default-scheduler', undefined);
  /**
   * Packs Pods onto few nodes, so that other nodes can be removed. It uses resource requests: a Pod without requests
   * counts as zero. Since 1.67.
   */
  public static readonly HIGH_NODE_UTILIZATION = new SchedulerProfile(
    'high-node-utilization',
    'highNodeUtilizationProfile',
  );

  /** All profiles. */
  public static all(): readonly SchedulerProfile[] {
    return [SchedulerProfile.DEFAULT, SchedulerProfile.HIGH_NODE_UTILIZATION];
  }

  /** The first release that has the profile; undefined if all releases have it. */
  public readonly since: string | undefined;

  private constructor(
    /** The value for `spec.schedulerName` of a Pod. */
    public readonly schedulerName: string,
    private readonly feature: ReleaseFeature | undefined,
  ) {
    this.since = feature && firstReleaseWith(feature);
  }

  /**
   * cdk8s calls it when the profile itself is in a manifest.
   *
   * @internal
   */
  public resolve(): never {
    // cdk8s wraps this message in an error that names the object.
    throw new Error('this is a SchedulerProfile, not its name: append `.schedulerName`');
  }

  /** Whether a release has the profile. */
  public isKnownIn(release: DeckhouseRelease): boolean {
    return this.feature === undefined || release.has(this.feature);
  }
}
