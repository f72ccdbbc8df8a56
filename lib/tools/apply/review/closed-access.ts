import { SECURITY_RULES } from '../../../changes/lock/tracked-fields';
import type { MasterState } from '../access/master-session';
import type { ApplyRun } from '../apply-run';
import { isInCloud, OPEN_ACCESS } from '../tasks/cloud-commands';
import { runCloudCommand } from '../tasks/run-cloud-command';
import { pause } from '../tasks/run-command';
import { describePlan } from '../tasks/schedule';

/** How long a cloud may take to enforce a new rule. */
const RULE_SECONDS = 60;

/**
 * If no master answers and the plan changes security rules, applies those first: they may be what lets the operator in.
 * The cluster cannot be locked or compared yet, so nothing else is applied and nothing is recorded.
 *
 * @throws CommandError if the operator declines, or the cloud fails.
 */
export async function openClosedAccess(run: ApplyRun): Promise<void> {
  const { cluster, journal, log } = run;
  const changesRules =
    cluster.rows.some(({ target, delivery }) => delivery === 'stack' && SECURITY_RULES.test(target.name)) ||
    journal.unfinished.includes(OPEN_ACCESS);
  const isClosed = async (): Promise<boolean> => [...(await run.holdMasters()).values()].every(mayBeFiltered);
  if (!changesRules || !isInCloud(cluster) || !(await isClosed())) return;
  log.write(describePlan(cluster, true, log.style));
  log.write(
    '\nNo master answers over SSH. kvorum applies only the security rules first, and then checks the cluster.\n',
  );
  run.confirm();
  journal.set('todo', OPEN_ACCESS);
  await runCloudCommand(run, 'openAccess');
  const deadline = Date.now() + run.waitLimit(RULE_SECONDS) * 1000;
  for (let attempt = 0; (await isClosed()) && Date.now() < deadline; attempt++) await pause(attempt);
}

/** Behind a jump host, dropped packets look like a host that hangs. Opening access does that one no harm. */
function mayBeFiltered(state: MasterState): boolean {
  return state.type === 'unreachable' && (state.reason.includes('timed out') || state.isSilent?.() === true);
}
