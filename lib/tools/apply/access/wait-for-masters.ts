import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import { pause } from '../tasks/run-command';
import type { MasterStates } from './master-locks';
import { describeUnreachable } from './master-locks';

/** How long a machine that has just been created may take to start its sshd. */
const BOOT_SECONDS = 300;

/**
 * Waits for new machines. A master that does not answer may have the data of a cluster.
 *
 * @param action What happens to the cluster only if all answer, such as `created`.
 * @throws CommandError when the time is up.
 */
export async function waitForMasters(run: ApplyRun, action: string): Promise<MasterStates> {
  const deadline = Date.now() + run.waitLimit(BOOT_SECONDS) * 1000;
  for (let attempt = 0; ; attempt++) {
    const states = await run.holdMasters(true);
    const problems = describeUnreachable(states);
    if (problems.length === 0) return states;
    if (Date.now() > deadline) {
      throw new CommandError([`the cluster is ${action} only if every master answers:`, ...problems].join('\n- '));
    }
    if (attempt === 0) run.log.write(`Waiting until every master answers. So far: ${problems[0]}\n`);
    await run.log.during('waiting until every master answers', [], () => pause(attempt));
  }
}
