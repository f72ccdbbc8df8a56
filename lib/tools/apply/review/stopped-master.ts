import { readKnownMachines } from '../../project/known-machines';
import type { ApplyRun } from '../apply-run';
import { isInCloud } from '../tasks/cloud-commands';
import { runCloudCommand, runInCloud } from '../tasks/run-cloud-command';
import { describePlan } from '../tasks/schedule';
import { tasksOf } from '../tasks/tasks';

/**
 * If an earlier run has left the machine of the only master stopped, finishes its stack first. Until then the cluster
 * cannot be locked or compared, so nothing else is applied and nothing is recorded.
 *
 * @throws CommandError if the operator declines, or the cloud fails.
 */
export async function startOnlyMaster(run: ApplyRun): Promise<void> {
  const { cluster, journal, log } = run;
  const [task, ...others] = tasksOf(cluster).filter(({ listMasters }) => listMasters !== undefined);
  if (!isInCloud(cluster) || task === undefined || others.length > 0 || !journal.unfinished.includes(task.id)) return;
  if ([...(await run.holdMasters()).values()].some(({ type }) => type !== 'unreachable')) return;
  await runCloudCommand(run, 'refresh');
  const [master, ...leaving] = readKnownMachines(cluster.folder).machines.filter(({ role }) => role === 'master');
  if (master === undefined || leaving.length > 0 || master.status === 'running') return;
  log.write(describePlan(cluster, true, log.style));
  log.write(
    `\nAn earlier run has left the machine of ${master.host} ${master.status}. ` +
      'kvorum applies only its stack first, and then checks the cluster.\n',
  );
  run.confirm();
  for (const command of task.commands) await runInCloud(run, command);
}
