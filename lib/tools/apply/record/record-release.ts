import { Lock } from '../../../changes/lock/lock';
import { nextRevision } from '../../../changes/lock/revision';
import { describeFilledIn } from '../../../changes/lock/unknown-parts';
import { withoutAbsent } from '../../../core/schema/fields-at';
import { LIBRARY_VERSION } from '../../../core/version';
import { changeLock } from '../../accept/locked-file';
import { section } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import type { AppliedSecret } from './applied-record';
import { entryIn, recordOfProgram } from './record-changes';

/**
 * Hands a cluster over to this release, before the first change of a run. The new revision makes every other lock
 * stale, and the new lock stops older releases, so none of them can undo a run that is interrupted.
 *
 * With an empty plan the program describes the cluster, so it also fills in what the record lists as unknown. Otherwise
 * that happens when the last row is recorded.
 *
 * @param secret The cluster's own record. Undefined if the user may not read it.
 * @returns Whether the lock has changed.
 */
export function recordRelease(run: ApplyRun, secret: AppliedSecret | undefined): boolean {
  const { name, lockPath, rows } = run.cluster;
  const lock = Lock.read(lockPath) ?? Lock.EMPTY;
  const { formerly, deployed } = entryIn(lock, run.cluster);
  const fillsIn = rows.length === 0 && deployed.library !== LIBRARY_VERSION;
  const isOfOtherRelease = secret?.applied !== undefined && secret.release !== LIBRARY_VERSION;
  if (!fillsIn && !isOfOtherRelease && lock._writer === LIBRARY_VERSION) return false;

  const { identity, revision, namespaces, preexisting, accepted, keys } = deployed;
  const kept = withoutAbsent({ identity, namespaces, preexisting, accepted, keys });
  const record = fillsIn ? { ...recordOfProgram(run.cluster), ...kept } : lock.cluster(formerly)!;
  const revised = identity === undefined ? record : { ...record, revision: nextRevision(record, revision) };
  // The program's record has the new names of the hosts, so it goes with the new name of the cluster.
  changeLock(lockPath, (current = Lock.EMPTY) => current.without(formerly).with(fillsIn ? name : formerly, revised));
  run.hasRecorded = true;
  run.log.write(`Recorded that kvorum ${LIBRARY_VERSION} now manages ${name}.\n`);
  run.log.write(section('Filled in from the program:', describeFilledIn(deployed, record)));
  return true;
}
