import { runbooksIn } from '../../changes/change-report';
import { nameOf } from '../../changes/lock/object-keys';
import type { DraftRow } from '../../changes/target';
import type { ShrinkingGroup } from '../../deckhouse/changes/shrinking-groups';
import { coversLiveCount, findShrinkingGroups } from '../../deckhouse/changes/shrinking-groups';
import type { ClusterOutput } from '../apply/cluster-output';

/** A cluster in the lock, and in the program. */
type PlannedCluster = Pick<ClusterOutput, 'name' | 'deployed' | 'wanted' | 'rows'>;

/**
 * A problem for each group that would lose static nodes without a row in the plan.
 *
 * @param changes The differences between live objects and their manifests.
 */
export function validateNodeCounts(cluster: PlannedCluster, changes: readonly DraftRow[]): readonly string[] {
  const isGrownByRunbook = (group: ShrinkingGroup): boolean =>
    runbooksIn(cluster.rows).length > 0 && coversLiveCount(cluster.wanted, group);
  return groupsAheadOfLock(cluster, changes)
    .filter((group) => !isGrownByRunbook(group))
    .map(
      ({ key, live, sent }) =>
        `the node group ${nameOf(key)} would go from ${live} static nodes to ${sent}, which wipes machines, and the plan has no such row. ` +
        'Pull, or add the other hosts to the program. If they should go, as after a restore, remove them in a second apply, so that a runbook chooses the machines',
    );
}

/** The groups that have grown since the lock was written, and that the manifests would shrink again. */
export function groupsAheadOfLock(
  { deployed }: PlannedCluster,
  changes: readonly DraftRow[],
): readonly ShrinkingGroup[] {
  return findShrinkingGroups(changes).filter((group) => deployed === undefined || !coversLiveCount(deployed, group));
}
