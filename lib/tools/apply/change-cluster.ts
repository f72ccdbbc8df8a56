import { join } from 'node:path';

import { formatChanges, runbooksIn } from '../../changes/change-report';
import type { Delivery } from '../../changes/delivery';
import type { Row } from '../../changes/target';
import { quorumOf } from '../../topology/quorum';
import { archiveJournal } from '../accept/accept-changes';
import { masterAddresses } from '../kubeconfig/api-addresses';
import { readPlan } from '../project/deployed-clusters';
import { CommandError } from '../system/errors';
import type { ApplyRun } from './apply-run';
import type { ClusterOutput } from './cluster-output';
import { healthProblems, isRisky, statusTask } from './health';
import { describeUnreachable } from './master-locks';
import { failedChecks, missingPrograms, problemOf, providesHosts, stopOnProblems } from './preflight';
import { recordRows } from './record';
import { formatTasks, runTasks } from './run-tasks';
import { runbookArguments } from './runbook-arguments';
import type { Selection } from './select-tasks';
import { selectTasks, tasksAfterRunbook, tasksBeforeRunbook } from './select-tasks';
import type { Task } from './tasks';
import { runbookTask, tasksOf } from './tasks';

/** The tasks of a change. With a runbook, `last` is a forecast: the program runs again before them. */
interface Schedule {
  readonly first: readonly Task[];
  readonly runbook: { readonly task: Task; readonly plan: string } | undefined;
  readonly last: readonly Task[];
}

function schedule(cluster: ClusterOutput, selection: Selection): Schedule {
  const [name, another] = runbooksIn(cluster.rows);
  if (name === undefined) return { first: [], runbook: undefined, last: selectTasks(cluster, selection) };
  if (another !== undefined) {
    throw new CommandError(`${cluster.name} needs ${name} and ${another}: make these changes one at a time`);
  }
  const plan = readPlan(cluster.folder)?.runbooks[name];
  const task = runbookTask(
    cluster,
    name,
    `Run the runbook ${name}`,
    runbookArguments(cluster.folder, name, plan ?? ''),
  );
  // The hosts get nothing while a change waits that only a person can make.
  const first = tasksBeforeRunbook(cluster, selection);
  if (typeof plan !== 'string' || task === undefined) return { first: [], runbook: undefined, last: first };
  return { first, runbook: { task, plan }, last: tasksAfterRunbook(cluster, selection) };
}

function allTasks({ first, runbook, last }: Schedule): readonly Task[] {
  return [...first, ...(runbook === undefined ? [] : [runbook.task]), ...last];
}

/** The plan of a cluster that is in the lock, and the commands that deliver it. */
export function describeChanges(cluster: ClusterOutput, selection: Selection): string {
  const { name, deployed, rows } = cluster;
  const plan = formatChanges([{ name, deployed: deployed!, changes: rows }]);
  const tasks = allTasks(schedule(cluster, selection));
  const status = statusTask(cluster);
  return tasks.length === 0 ? plan : `${plan}\nSteps:\n${formatTasks([...tasks, ...(status ? [status] : [])])}`;
}

/**
 * Delivers the rows of the plan that a step or a runbook can deliver, and records each one.
 *
 * @throws CommandError if a check or a step fails, or the operator declines.
 */
export async function changeCluster(run: ApplyRun): Promise<void> {
  const { options, journal } = run;
  const selection = (): Selection => ({ ...options, unfinished: journal.unfinished });
  const planned = schedule(run.cluster, selection());
  const { first, runbook } = planned;
  run.log.write(describeChanges(run.cluster, selection()));
  if (allTasks(planned).length > 0) {
    await checkBeforeChange(run, planned);
    run.confirm();
    await run.locks.mark('created');
  }
  if (runbook !== undefined) {
    await runTasks(run, [...first, runbook.task]);
    journal.set('todo', ...planned.last.map(({ id }) => id));
    if (!recordRows(run, ({ delivery }) => delivery === 'runbook', { plan: runbook.plan })) {
      throw new CommandError(
        `${runbook.task.id} is done, but cannot be recorded alone: run \`kvorum accept ${run.cluster.name}\``,
      );
    }
    archiveJournal(join(run.cluster.folder, 'runbooks', `${runbook.task.id}.journal`));
    await run.synthesize();
  }
  await deliver(run, runbook === undefined ? planned.last : selectTasks(run.cluster, selection()));
}

/** Runs tasks, and records rows as soon as the last task of their delivery has succeeded. */
async function deliver(run: ApplyRun, tasks: readonly Task[]): Promise<void> {
  const delivered = new Set<Delivery>(['none']);
  const record = (): boolean => recordRows(run, ({ delivery }) => delivered.has(delivery));
  await runTasks(run, tasks, {
    after: ({ delivers }, remaining) => {
      if (delivers === undefined || remaining.some((task) => task.delivers === delivers)) return;
      delivered.add(delivers);
      record();
    },
  });
  if (delivered.size === 1) record();
}

async function checkBeforeChange(run: ApplyRun, planned: Schedule): Promise<void> {
  const { cluster, journal, options } = run;
  const tasks = allTasks(planned);
  const missing = missingPrograms(run, tasks);
  // The steps after a runbook can only be checked once it is done.
  const checks = await failedChecks(run, planned.runbook === undefined ? planned.last : planned.first);
  const problems = [...missing, ...(await hostProblems(run)), ...checks, ...(await problemOf(() => run.api.connect()))];
  const isDelivered = ({ delivery }: Row): boolean =>
    tasks.some(({ delivers }) => delivers === delivery) || (delivery === 'runbook' && planned.runbook !== undefined);
  // A half-made change is often the reason for the findings, and its scripts check each host before they go on.
  const isResumed = tasks.some(({ id, delivers }) => delivers !== 'manifest' && journal.unfinished.includes(id));
  const needsHealth = !isResumed && (options.runsAll || cluster.rows.filter(isDelivered).some(isRisky));
  stopOnProblems([...problems, ...(needsHealth ? await healthProblems(run) : [])]);
}

/** Most masters must answer, or their locks would exclude nobody. So must new ones, unless a step provides them. */
async function hostProblems(run: ApplyRun): Promise<readonly string[]> {
  const { cluster, log } = run;
  const states = await run.holdMasters(true);
  const running = masterAddresses(cluster.deployed!, cluster.name);
  const old = describeUnreachable(new Map([...states].filter(([address]) => running.includes(address))));
  const added = describeUnreachable(new Map([...states].filter(([address]) => !running.includes(address))));
  const hasMajority = running.length === 0 || running.length - old.length >= quorumOf(running.length);
  if (hasMajority) log.write(old.map((problem) => `warning: ${problem}\n`).join(''));
  return [...(hasMajority ? [] : old), ...(tasksOf(cluster).some(providesHosts) ? [] : added)];
}
