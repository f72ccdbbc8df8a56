import type { ClusterRecord } from '../changes/lock/cluster-record';
import type { Row } from '../changes/target';
import { targetId } from '../changes/target';
import { compareClusters } from './compare-clusters';

/** The changes to a cluster, split by when they were made in the program. */
export interface DividedChanges {
  /** The changes since an earlier revision of the program. */
  readonly since: readonly Row[];
  /** The changes that were already in that revision and are not in the lock yet. */
  readonly before: readonly Row[];
}

/**
 * Separates the changes since an earlier revision of the program from older changes that are not accepted yet. A field
 * that changed in both periods is in both lists, each with its own values.
 *
 * @param changes All changes since the lock.
 * @param deployed The cluster in the lock.
 * @param earlier The cluster in the earlier revision. Undefined if it did not exist.
 * @param wanted The cluster in the program.
 */
export function divideChanges(
  changes: readonly Row[],
  deployed: ClusterRecord,
  earlier: ClusterRecord | undefined,
  wanted: ClusterRecord,
): DividedChanges {
  if (earlier === undefined) return { since: changes, before: [] };
  const since = compareClusters(earlier, wanted);
  const now = rowKeys(changes);
  const lately = rowKeys(since);
  const guarded = changes.filter(isGuardedRow);
  return {
    since: [
      ...guarded.filter((change) => lately.has(rowKey(change))),
      ...since.filter((change) => !isGuardedRow(change)),
    ],
    before: [
      ...guarded.filter((change) => !lately.has(rowKey(change))),
      ...compareClusters(deployed, earlier).filter((change) => !isGuardedRow(change) && now.has(rowKey(change))),
    ],
  };
}

/** Held-back values have not reached the cluster, so these effects can only be determined against the lock. */
function isGuardedRow({ effect }: Row): boolean {
  return ['refused', 'needs a runbook', 'held back', 'not compared'].includes(effect);
}

function rowKeys(changes: readonly Row[]): ReadonlySet<string> {
  return new Set(changes.map(rowKey));
}

function rowKey({ target, property }: Row): string {
  return `${targetId(target)} ${property}`;
}
