import { kindOf } from '../../../changes/lock/object-keys';
import { MACHINE } from '../../../changes/lock/tracked-fields';
import type { ApplyRun } from '../apply-run';
import { tasksOf } from '../tasks/tasks';
import { reviseRecord, storeInCluster } from './record-changes';

/**
 * Adds the labels and taints of hosts to a lock of a release up to 0.4.0, so that a later change knows what to remove. A
 * run with rows records them with those.
 */
export async function recordNodeFields(run: ApplyRun): Promise<void> {
  const { deployed, wanted, rows } = run.cluster;
  if (deployed === undefined || rows.length > 0 || !tasksOf(run.cluster).some(({ delivers }) => delivers === 'node'))
    return;
  const missing = Object.entries(wanted.fields).filter(
    ([key]) => kindOf(key) === MACHINE && !Object.hasOwn(deployed.fields, key),
  );
  if (missing.length === 0) return;
  reviseRecord(run, (record) => ({ ...record, fields: { ...record.fields, ...Object.fromEntries(missing) } }));
  run.log.write('Recorded the labels and taints of the hosts.\n');
  await storeInCluster(run);
}
