import type { ClusterRecord } from '../changes/lock/cluster-record';
import type { Row } from '../changes/target';
import { targetId } from '../changes/target';
import { compareClusters } from './compare-clusters';

/** The changes of a cluster, by when the program got them. */
export interface DividedChanges {
  /** Those since an earlier state of the program. */
  readonly since: readonly Row[];
  /** Those that it had then, and that the lock does not have yet. */
  readonly before: readonly Row[];
}

/**
 * Tells the changes of a program since an earlier state of it from those that wait to be accepted. A field that changed
 * in both is in both, each time with its own values.
 *
 * @param changes All changes since the lock.
 * @param deployed The cluster in the lock.
 * @param earlier The cluster as the program had it; undefined when it had none.
 * @param wanted The cluster as the program has it.
 */
export function divideChanges(
  changes: readonly Row[],
  deployed: ClusterRecord,
  earlier: ClusterRecord | undefined,
  wanted: ClusterRecord,
): DividedChanges {
  if (earlier === undefined) return { since: changes, before: [] };
  const since = compareClusters(earlier, wanted);
  const now = keysOf(changes);
  const lately = keysOf(since);
  const guarded = changes.filter(isGuarded);
  return {
    since: [...guarded.filter((change) => lately.has(keyOf(change))), ...since.filter((change) => !isGuarded(change))],
    before: [
      ...guarded.filter((change) => !lately.has(keyOf(change))),
      ...compareClusters(deployed, earlier).filter((change) => !isGuarded(change) && now.has(keyOf(change))),
    ],
  };
}

/** What is held back is not in the cluster, so only the lock can tell whether a cluster has to change for it. */
function isGuarded({ effect }: Row): boolean {
  return ['refused', 'needs a runbook', 'held back', 'not compared'].includes(effect);
}

function keysOf(changes: readonly Row[]): ReadonlySet<string> {
  return new Set(changes.map(keyOf));
}

function keyOf({ target, property }: Row): string {
  return `${targetId(target)} ${property}`;
}
