import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import { isInCloud } from '../tasks/cloud-commands';
import { pause, runCommand } from '../tasks/run-command';
import type { Task } from '../tasks/tasks';
import type { MasterStates } from './master-locks';
import { describeUnreachable, hasUnknownKey } from './master-locks';

/** How long a machine that has just been created may take to start its sshd. */
const BOOT_SECONDS = 300;

/**
 * Asks about all unknown host keys at once, with the script of a task that installs kubeadm.
 *
 * @returns False if the operator declines, or a key has changed.
 */
export async function confirmHostKeys({ log }: ApplyRun, install: Task): Promise<boolean> {
  const words = [install.commands[0]!.words[0]!, '--check-host-keys'];
  return (await runCommand({ words }, { echo: log, asks: true })).status === 0;
}

/**
 * Waits for new machines. A master that does not answer may have the data of a cluster.
 *
 * @param install The task that installs them.
 * @param action What happens to the cluster only if all answer, such as `created`.
 * @throws CommandError when the time is up, or the host keys are not confirmed.
 */
export async function waitForMasters(run: ApplyRun, install: Task, action: string): Promise<MasterStates> {
  const deadline = Date.now() + run.waitLimit(BOOT_SECONDS) * 1000;
  for (let attempt = 0; ; attempt++) {
    const states = isInCloud(run.cluster) ? await holdNewMachines(run, install) : await run.holdMasters(true);
    const problems = describeUnreachable(states);
    if (problems.length === 0) return states;
    if (Date.now() > deadline) {
      throw new CommandError([`the cluster is ${action} only if every master answers:`, ...problems].join('\n- '));
    }
    if (attempt === 0) run.log.write(`Waiting until every master answers. So far: ${problems[0]}\n`);
    await run.log.during('waiting until every master answers', [], () => pause(attempt));
  }
}

/**
 * Asks about the host keys together, once no master is silent. One that is still booting behind an unknown gateway looks
 * unknown too, and gets its question in a later call.
 */
async function holdNewMachines(run: ApplyRun, install: Task): Promise<MasterStates> {
  const states = await run.holdMasters();
  const missing = [...states.values()].filter(({ type }) => type === 'unreachable');
  if (missing.length === 0 || !missing.every(hasUnknownKey)) return states;
  const isConfirmed = await confirmHostKeys(run, install);
  const after = await run.holdMasters();
  if (!isConfirmed && [...after.values()].some(hasUnknownKey)) {
    throw new CommandError('the host keys of the new machines were not confirmed. Run the same command to continue');
  }
  return after;
}
