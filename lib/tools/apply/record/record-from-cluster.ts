import { writeFileSync } from 'node:fs';

import { describeChange, formatRows } from '../../../changes/change-report';
import { Lock } from '../../../changes/lock/lock';
import { descendsFrom } from '../../../changes/lock/revision';
import { quoteBashWord } from '../../../core/output/bash-word';
import { compareClusters } from '../../../plan/compare-clusters';
import { salvageLock } from '../../accept/damaged-lock';
import { changeLock } from '../../accept/locked-file';
import { CommandError } from '../../system/errors';
import { section } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import { APPLIED_SECRET, describeApplied } from './applied-record';

/**
 * Replaces a cluster's entry in the lock with the record of its last apply, unless the lock includes that apply.
 *
 * @throws CommandError if the cluster is another one, or has no readable record.
 */
export async function takeRecordFromCluster(run: ApplyRun): Promise<void> {
  const { name, lockPath, deployed, wanted } = run.cluster;
  await run.api.connect();
  const secret = run.readSecret();
  if (secret === undefined) throw new CommandError(`you may not read ${APPLIED_SECRET}: use another --context`);
  const { applied } = secret;
  const { damaged } = salvageLock(lockPath);
  if (damaged === undefined && applied !== undefined && descendsFrom(deployed?.revision, applied.revision)) {
    run.log.write(`${lockPath} already includes ${describeApplied(applied)}, and stays as it is.\n`);
    return;
  }
  if (applied?.record === undefined) {
    const why = applied === undefined ? 'does not exist' : 'was too large to store, or is from a newer library';
    const forget = deployed === undefined ? '' : `kvorum accept --forget ${quoteBashWord(name)} && `;
    throw new CommandError(
      `the record of ${name}'s last apply ${why}. Restore the lock from version control, or run: ${forget}kvorum apply --adopt ${quoteBashWord(name)}`,
    );
  }
  const { record } = applied;
  const rows = compareClusters(record, wanted);
  const refused = rows.filter(({ effect }) => effect === 'refused').map(describeChange);
  if (refused.length > 0) {
    throw new CommandError(
      `the cluster differs from the program in what cannot change: ${refused.join('; ')}. Correct the program, or name another --context`,
    );
  }
  if (damaged !== undefined) {
    writeFileSync(`${lockPath}.damaged`, damaged);
    run.log.write(
      `The damaged lock is kept as ${lockPath}.damaged. If it had other clusters, run this command for them too.\n`,
    );
  }
  changeLock(
    lockPath,
    (lock = Lock.EMPTY) => lock.without(lock._moved(name, wanted.moved ?? {}).name).with(name, record),
    () => salvageLock(lockPath).lock,
  );
  run.hasRecorded = true;
  run.log.write(`Took ${describeApplied(applied)} from ${name}.\n`);
  run.log.write(
    section('The next apply would make these changes. If they undo work, update the program first:', formatRows(rows)),
  );
  // The lock decides what the output holds back.
  await run.synthesize();
}
