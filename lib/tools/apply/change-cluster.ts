import { join } from 'node:path';

import type { Delivery } from '../../changes/delivery';
import type { Row } from '../../changes/target';
import { archiveJournal } from '../accept/accept-changes';
import { CommandError } from '../system/errors';
import type { ApplyRun } from './apply-run';
import { KeptValues } from './charts/keep-generated';
import { reportStatus, withStatusTask } from './health';
import { isNewlyTracked } from './record/newly-tracked';
import {
  recordFirstDeliveries,
  recordIdentity,
  recordOrigins,
  recordRows,
  storeInCluster,
} from './record/record-changes';
import { recordRelease } from './record/record-release';
import { isWithheldIn } from './review/first-deliveries';
import { reviewOrPostponeDefaults, WITHOUT_NEW_DEFAULTS } from './review/new-defaults';
import type { PlatformChecks } from './review/platform-review';
import { rejectStaleLock } from './review/stale-lock';
import { isInCloud } from './tasks/cloud-commands';
import { keysOf } from './tasks/manifest-objects';
import { runTasks } from './tasks/run-tasks';
import { allTasks } from './tasks/schedule';
import { selectTasks } from './tasks/select-tasks';
import type { Task } from './tasks/tasks';

/**
 * Delivers the rows of the plan that a step or a runbook can deliver, and records each one.
 *
 * @throws CommandError if a check or a step fails, or the operator declines.
 */
export async function changeCluster(run: ApplyRun, checks: PlatformChecks): Promise<void> {
  const { options, journal } = run;
  const review = await reviewOrPostponeDefaults(run, checks);
  const { planned, preparations, repeated, isRecordBehind, secret, platform, survey, hooks, secrets } = review;
  const { first, runbook } = planned;
  if (allTasks(planned).length > 0) {
    run.confirm();
    run.steps.expect(withStatusTask(run.cluster, allTasks(planned)));
    // Masters whose addresses are unknown are not locked, so a colleague may have applied during the prompt.
    // An API that is down, as with an expired CA, is asked by the review that follows the preparations.
    if (!options.yes && run.api.isConnected) rejectStaleLock(run, run.readSecret()?.applied);
    await run.locks.mark('created');
  }
  if (preparations !== undefined) {
    for (const { task, record } of preparations) {
      await runTasks(run, [task]);
      archiveJournal(join(run.cluster.folder, 'runbooks', `${task.id}.journal`));
      await record?.(run);
    }
    // A risky change would otherwise stop at components that have just restarted.
    if (run.cluster.rows.length > 0) await reportStatus(run);
    return changeCluster(run, checks);
  }
  const taken = new Set([...keysOf(allTasks(planned)), ...run.firstDeliveries.matching]);
  survey?.takeOver(taken, (origins) => recordOrigins(run, origins));
  if (repeated.length === 0 && isRecordBehind) await recordIdentity(run);
  // Without an answer of the API, the lock may be stale.
  const isNewRelease = run.api.isConnected && recordRelease(run, secret);
  // Once the cluster has the lock's record, only the journal knows that it has lost something.
  if (repeated.length > 0) journal.set('todo', ...repeated);
  else if (isRecordBehind || isNewRelease) await storeInCluster(run);
  hooks?.begin(keysOf(allTasks(planned)));
  await secrets?.begin();
  if (runbook !== undefined) {
    await runTasks(run, [...first, runbook.task]);
    await run.api.checkConnection();
    // An unfinished step sends all its objects, and a runbook releases none of the Pod network.
    journal.set('todo', ...planned.last.flatMap(({ id, delivers }) => (delivers === 'network' ? [] : id)));
    if (!(await recordRows(run, ({ delivery }) => delivery === 'runbook', { plan: runbook.plan }))) {
      throw new CommandError(
        `${runbook.task.id} is done, but cannot be recorded alone: run \`kvorum accept ${run.cluster.name}\``,
      );
    }
    archiveJournal(join(run.cluster.folder, 'runbooks', `${runbook.task.id}.journal`));
    // New defaults have waited for this runbook, and would hold back the remaining steps.
    await run.synthesize(WITHOUT_NEW_DEFAULTS);
    if (platform !== undefined) run.cluster = platform.reviseManifests(run.cluster);
    const { cluster } = new KeptValues(run, run.cluster, run.cluster.deployed?.namespaces);
    run.cluster = hooks?.select(cluster, keysOf(first)) ?? cluster;
  }
  const last = runbook === undefined ? planned.last : selectTasks(run.cluster, run.selection);
  await deliver(run, last);
  await secrets?.finish([...first, ...last]);
  if (repeated.length > 0) await storeInCluster(run);
}

/** Runs tasks, and records rows as soon as the last task of their delivery has succeeded. */
async function deliver(run: ApplyRun, tasks: readonly Task[]): Promise<void> {
  const delivered = new Set<Delivery>(['none']);
  const isWithheld = isWithheldIn(run);
  const { matching, untouched } = run.firstDeliveries;
  const isDelivered = (row: Row): boolean =>
    (delivered.has(row.delivery) && !isWithheld(row)) ||
    (row.delivery === 'manifest' && (untouched.has(row.target.name) || matching.has(row.target.name)));
  const record = (): Promise<boolean> => recordRows(run, (row) => isDelivered(row) || isNewlyTracked(run.cluster, row));
  await runTasks(run, tasks, {
    // A run that is interrupted between two stacks must leave one unfinished.
    before: ({ delivers }, remaining) => {
      const next = remaining.find((task) => task.delivers === 'stack');
      if (delivers === 'stack' && next !== undefined && isInCloud(run.cluster)) run.journal.set('todo', next.id);
    },
    after: async ({ delivers }, remaining) => {
      if (delivers === undefined || remaining.some((task) => task.delivers === delivers)) return;
      delivered.add(delivers);
      await record();
    },
  });
  if (delivered.size === 1) await record();
  await recordFirstDeliveries(run, new Set([...matching, ...keysOf(tasks)]));
}
