import { describeChange } from '../../changes/change-report';
import type { Acceptance, ClusterRecord } from '../../changes/lock/cluster-record';
import { Lock } from '../../changes/lock/lock';
import type { Row } from '../../changes/target';
import { takeChanges } from '../../plan/delivered-changes';
import { keysIn } from '../accept/accept-changes';
import { changeLock } from '../accept/locked-file';
import { digestOfProgram } from '../project/program-digest';
import { CommandError } from '../system/errors';
import type { ApplyRun } from './apply-run';
import type { ClusterOutput } from './cluster-output';

/** The cluster as the program describes it, in the form that the lock stores. */
export function recordOfProgram({ wanted, folder, output }: ClusterOutput): ClusterRecord {
  const { moved: _moved, ...record } = wanted;
  const keys = keysIn(folder);
  const program = digestOfProgram(output);
  return { ...record, ...(keys && { keys }), ...(program !== undefined && { program }) };
}

/** Adds a cluster to the lock. */
export function recordCluster(run: ApplyRun, record: ClusterRecord): void {
  const { name, lockPath } = run.cluster;
  changeLock(lockPath, (lock = Lock.EMPTY) => lock.with(name, record));
  run.hasRecorded = true;
  run.log.write(`Recorded ${name}.\n`);
}

/**
 * Records the rows that have been delivered, and no others.
 *
 * @param accepted The evidence, if a runbook has delivered them.
 * @returns Whether there were any.
 */
export function recordRows(run: ApplyRun, isDelivered: (row: Row) => boolean, accepted?: Acceptance): boolean {
  const { name, lockPath, wanted, rows } = run.cluster;
  if (!rows.some(isDelivered)) return false;
  let recorded: readonly Row[] = [];
  changeLock(lockPath, (lock = Lock.EMPTY) => {
    const { name: formerly, record: deployed } = lock._moved(name, wanted.moved ?? {});
    if (deployed === undefined) throw new CommandError(`${name} has disappeared from ${lockPath}`);
    const { program, ...described } = recordOfProgram(run.cluster);
    // With a runbook's rows in the lock, the same program writes different output, so its digest would mislead.
    const digest = accepted === undefined && program !== undefined ? { program } : {};
    const { record, taken, left } = takeChanges(deployed, { ...described, ...digest }, isDelivered);
    recorded = taken;
    if (taken.length === 0) return lock;
    // Only a runbook changes the keys of a running cluster.
    const keys = left.some(({ delivery }) => delivery === 'runbook')
      ? deployed.keys
      : (described.keys ?? deployed.keys);
    const evidence = accepted ?? deployed.accepted;
    return lock
      .without(formerly)
      .with(name, { ...record, ...(keys && { keys }), ...(evidence && { accepted: evidence }) });
  });
  if (recorded.length === 0) return false;
  run.hasRecorded = true;
  run.log.write(`Recorded ${recorded.map(describeChange).join('; ')}\n`);
  return true;
}
