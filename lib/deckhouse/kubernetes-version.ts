import type { Availability, Schema } from '../core/schema/schema';
import { oneOf } from '../core/schema/schema';
import { DeckhouseRelease } from './release';

/** Kubernetes minor versions of the known Deckhouse releases. Each release supports only some of them. */
export type KubernetesMinor =
  '1.27' | '1.28' | '1.29' | '1.30' | '1.31' | '1.32' | '1.33' | '1.34' | '1.35' | '1.36' | '1.37';

/** A Kubernetes minor version that is newer than the library, for a Deckhouse release that is newer too. */
export type NewerKubernetesMinor = '1.38' | '1.39' | `1.${4 | 5}${number}`;

const MINORS: readonly KubernetesMinor[] = [
  '1.27',
  '1.28',
  '1.29',
  '1.30',
  '1.31',
  '1.32',
  '1.33',
  '1.34',
  '1.35',
  '1.36',
  '1.37',
];

/**
 * The schema of a Kubernetes version: a minor version that the target release supports, or the keyword that leaves the
 * choice to the release.
 *
 * @param word `Automatic` in ClusterConfiguration, `Default` in the settings of control-plane-manager.
 */
export function kubernetesVersion<W extends string>(word: W): Schema<KubernetesMinor | NewerKubernetesMinor | W> {
  const availability = Object.fromEntries(MINORS.map((minor) => [minor, availabilityOf(minor)]));
  return oneOf<KubernetesMinor | NewerKubernetesMinor | W>(
    [...MINORS, word],
    availability as Partial<Record<KubernetesMinor | NewerKubernetesMinor | W, Availability>>,
  );
}

function availabilityOf(minor: string): Availability {
  const releases = DeckhouseRelease.all();
  const runs = releases.map((release) => release.kubernetesVersions.includes(minor));
  const since = runs.indexOf(true);
  const until = runs.indexOf(false, since);
  return {
    ...(since > 0 && { since: releases[since]?.version ?? '' }),
    ...(until > 0 && { until: releases[until]?.version ?? '' }),
  };
}
