import { isVersionAtLeast } from '../../machine/schema/ignition-release';
import type { KubernetesVersion } from './kubernetes-version';

// From the table "Kubernetes Support" in containerd's RELEASES.md, August and December 2026.
const SUPPORTED: Readonly<Record<number, readonly string[]>> = {
  31: ['1.6.34', '1.7.20', '2.0.0', '2.1.0'],
  32: ['1.6.36', '1.7.24', '2.0.1', '2.1.0'],
  33: ['1.6.36', '1.7.24', '2.0.4', '2.1.0'],
  34: ['1.6.39', '1.7.28', '2.0.6', '2.1.3'],
  35: ['1.7.28', '2.1.5', '2.2.0', '2.3.0'],
  36: ['2.2.0', '2.3.0'],
  37: ['2.3.0', '2.4.0'],
};

/** The minimum patch release of each containerd series that upstream lists for a Kubernetes version, oldest first. Empty if unknown. */
export function supportedContainerd({ minor }: KubernetesVersion): readonly string[] {
  return SUPPORTED[minor] ?? [];
}

/** Whether upstream lists a containerd release, such as 2.3.4, for a Kubernetes version. True if it lists none. */
export function supportsContainerd(kubernetes: KubernetesVersion, containerd: string): boolean {
  const listed = supportedContainerd(kubernetes);
  return listed.length === 0 || isInSeriesFrom(containerd, listed);
}

/** The first release of each series whose AppArmor profile allows signals between processes with a stacked label. */
export const STACKED_LABEL_FIXES: readonly string[] = ['2.0.15', '2.3.8', '2.4.3'];

/** Whether a containerd release has that fix. */
export function allowsStackedLabels(containerd: string): boolean {
  return isInSeriesFrom(containerd, STACKED_LABEL_FIXES) || isVersionAtLeast(containerd, STACKED_LABEL_FIXES.at(-1)!);
}

function isInSeriesFrom(containerd: string, minimums: readonly string[]): boolean {
  const series = containerd.slice(0, containerd.lastIndexOf('.') + 1);
  return minimums.some((minimum) => minimum.startsWith(series) && isVersionAtLeast(containerd, minimum));
}
