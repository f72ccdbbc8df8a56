import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { runbooksIn } from '../../../changes/change-report';
import type { InterruptionRules } from '../../../changes/compare/platform-rules';
import { firstResult } from '../../../changes/compare/platform-rules';
import { openRuns } from '../../../changes/journal';
import { OWNER_EXTENSION } from '../../../changes/owner';
import { PLATFORMS } from '../../../plan/compare-clusters';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { findingsBeforeChange, plansRepair } from '../health';
import type { AppliedSecret } from '../record/applied-record';
import { formatFinding } from '../status-findings';
import type { StatusFinding } from '../status-findings';
import type { Task } from '../tasks/tasks';
import { runbookTask, tasksOf } from '../tasks/tasks';
import type { Preparation } from './preparation';

/** The findings about manual edits of the control plane that nobody has accepted. */
const EDITS = ['control-plane-differs', 'kubeadm-config-differs', 'addon-settings-differ'];

function rulesOf({ wanted }: ClusterOutput): InterruptionRules | undefined {
  return firstResult(PLATFORMS, (platform) => platform.interruptions?.(wanted));
}

/** @throws CommandError if a change that cannot be rolled back has begun, and the program no longer has it. */
export function rejectAbandonedRuns(cluster: ClusterOutput): void {
  const planned = runbooksIn(cluster.rows);
  const name = openRuns(cluster.folder).find(
    (one) => rulesOf(cluster)?.mustFinish.includes(one) === true && !planned.includes(one),
  );
  if (name === undefined) return;
  throw new CommandError(
    `nothing was changed: ${name} was started, cannot be rolled back, and must be finished first. ` +
      'Put that change back into the program, and run `kvorum apply`. Make the next change afterwards.\n' +
      `If you have finished or undone its steps by hand, remove ${join(cluster.folder, 'runbooks', `${name}.journal`)}`,
  );
}

/** The IDs of the steps that the cluster remembers as unfinished, and this checkout's journal does not. */
export function findUnfinishedElsewhere({ cluster, journal }: ApplyRun, secret?: AppliedSecret): readonly string[] {
  return tasksOf(cluster).flatMap(({ id }) =>
    id === secret?.unfinishedStep && !journal.unfinished.includes(id) ? id : [],
  );
}

/** Undefined if the plan needs that runbook anyway, or if its script is not for the lock's settings. */
function rollbackTask(cluster: ClusterOutput): Task | undefined {
  const name = rulesOf(cluster)?.rollsBack;
  if (name === undefined || runbooksIn(cluster.rows).includes(name)) return undefined;
  const isKept = existsSync(join(cluster.folder, 'runbooks', name + OWNER_EXTENSION));
  return isKept ? undefined : runbookTask(cluster, name, 'Give the control plane the settings of the program');
}

/**
 * The rollback that the journals call for, without a look at the cluster.
 *
 * @param unfinished The steps that an earlier `apply` has left unfinished.
 */
export function plannedRollback(cluster: ClusterOutput, unfinished: readonly string[]): Preparation | undefined {
  const task = rollbackTask(cluster);
  const isOpen = task !== undefined && [...unfinished, ...openRuns(cluster.folder)].includes(task.id);
  return isOpen ? rollback(cluster, task, []) : undefined;
}

/** Compares the control plane with the lock. Undefined if this run leaves it as it is. */
export async function findRollback(run: ApplyRun): Promise<Preparation | undefined> {
  const { cluster, journal, options } = run;
  const task = rollbackTask(cluster);
  if (task === undefined) return undefined;
  const findings = await findingsBeforeChange(run);
  const differences = findings.filter(({ id }) => EDITS.includes(id));
  // The runbook needs every master, so a repair comes first.
  const others = findings.filter((finding) => !differences.includes(finding));
  if (plansRepair(cluster, others)) return undefined;
  const isUnfinished =
    plannedRollback(cluster, journal.unfinished) !== undefined ||
    findings.some(({ id }) => id === 'control-plane-unfinished');
  // The runbook asks before it overwrites an edit. A pipeline cannot answer, so there the final check only reports it.
  const mayOverwrite =
    options.ask !== undefined && !options.yes && differences.some(({ severity }) => severity === 'problem');
  return isUnfinished || mayOverwrite ? rollback(cluster, task, differences) : undefined;
}

/** @param differences What `status.sh` has found. */
function rollback({ name }: ClusterOutput, task: Task, differences: readonly StatusFinding[]): Preparation {
  const reason = [
    `${name}: the control plane may have settings that are not in the program, as after an interrupted change.`,
    ...differences.map((finding) => `  ${formatFinding(finding)}`),
    'Only components that differ are restarted.',
  ];
  return { task, reason: reason.join('\n') };
}
