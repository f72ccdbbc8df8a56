import { formatRows } from '../../../changes/change-report';
import type { ClusterRecord } from '../../../changes/lock/cluster-record';
import { descendsFrom, digestOfCluster } from '../../../changes/lock/revision';
import type { DraftRow } from '../../../changes/target';
import { rowId, targetId } from '../../../changes/target';
import { quoteBashWord } from '../../../core/output/bash-word';
import { compareClusters } from '../../../plan/compare-clusters';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import type { AppliedRecord } from '../record/applied-record';
import { describeApplied } from '../record/applied-record';
import { compareLiveObjects, unplannedChanges } from './live-changes';

/**
 * Rejects a lock that lacks an apply which the cluster remembers.
 *
 * @throws CommandError with the changes that this run would have undone.
 */
export function rejectStaleLock(run: ApplyRun, applied: AppliedRecord | undefined): void {
  const { name, lockPath, deployed } = run.cluster;
  if (applied === undefined || isCurrent(deployed!, applied)) return;
  const { revision } = deployed!;
  const own = revision === undefined ? 'has no revision' : `has revision ${revision.number}, which does not include it`;
  // Nothing would have held these changes back, so their usual effects are left out.
  const bare = undoneChanges(run, applied).map(({ note: _note, ...row }): DraftRow => ({ ...row, effect: 'in place' }));
  const undone = formatRows(bare).map((line) => `  ${line}`);
  throw new CommandError(
    [
      `nothing was changed, because ${lockPath} is stale. ${name} is at ${describeApplied(applied)}, and the lock ${own}.`,
      ...(undone.length === 0 ? [] : ['This run would have undone (cluster -> your program):', ...undone]),
      'Pull first, and run the same command again.',
      `If the newer lock is lost, or was never committed: ${describeRecovery(name, applied)}`,
    ].join('\n'),
  );
}

/** The commands that give a cluster a new entry in the lock. */
function describeRecovery(name: string, { record }: AppliedRecord): string {
  const cluster = quoteBashWord(name);
  return record === undefined
    ? `kvorum accept --forget ${cluster} && kvorum apply --adopt ${cluster}`
    : `kvorum accept --from-cluster ${cluster}`;
}

function isCurrent(deployed: ClusterRecord, { revision, record }: AppliedRecord): boolean {
  if (deployed.revision !== undefined) return descendsFrom(deployed.revision, revision);
  // Another checkout of the same older lock may have been applied without a change.
  return record !== undefined && digestOfCluster(record) === digestOfCluster(deployed);
}

function undoneChanges(run: ApplyRun, applied: AppliedRecord): readonly DraftRow[] {
  const { record } = applied;
  const { deployed, wanted, rows } = run.cluster;
  const live = unplannedChanges(compareLiveObjects(run, applied), rows);
  if (record === undefined) return live;
  // The live objects have the values, of which a record may only have digests.
  const shown = new Set(live.map(({ target }) => targetId(target)));
  const missed = new Set(compareClusters(record, deployed!).map(rowId));
  const others = compareClusters(record, wanted).filter(
    (row) => missed.has(rowId(row)) && !shown.has(targetId(row.target)),
  );
  return [...live, ...others];
}
