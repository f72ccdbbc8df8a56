import { describeRunbookConflict, describeShape, formatChanges, runbooksIn } from '../../../changes/change-report';
import type { TerminalStyle } from '../../../core/terminal/style';
import { readPlan } from '../../project/deployed-clusters';
import { CommandError } from '../../system/errors';
import type { ClusterOutput } from '../cluster-output';
import { withStatusTask } from '../health';
import { changesEtcdQuota } from '../review/etcd-quota';
import { formatTasks } from './run-tasks';
import { runbookArguments } from './runbook-arguments';
import type { Selection } from './select-tasks';
import { selectTasks, tasksAfterRunbook, tasksBeforeRunbook } from './select-tasks';
import type { Task } from './tasks';
import { runbookTask } from './tasks';

/** The tasks of a change. With a runbook, `last` is a forecast: the program runs again before them. */
export interface Schedule {
  readonly first: readonly Task[];
  readonly runbook: { readonly task: Task; readonly plan: string } | undefined;
  readonly last: readonly Task[];
}

/**
 * Orders the tasks of a change.
 *
 * @param defersManifests Whether no manifest may be sent before the runbook is done.
 * @throws CommandError if the change needs several runbooks.
 */
export function schedule(cluster: ClusterOutput, selection: Selection, defersManifests = false): Schedule {
  const [name] = runbooksIn(cluster.rows);
  if (name === undefined) return { first: [], runbook: undefined, last: selectTasks(cluster, selection) };
  const conflict = describeRunbookConflict(cluster.name, cluster.rows);
  if (conflict !== undefined) throw new CommandError(conflict);
  const plan = readPlan(cluster.folder)?.runbooks[name];
  const task = runbookTask(
    cluster,
    name,
    `Run the runbook ${name}`,
    runbookArguments(cluster.folder, name, plan ?? ''),
  );
  // The hosts get nothing while a change waits that only a person can make.
  const isDeferred = defersManifests || cluster.rows.some(changesEtcdQuota);
  const first = tasksBeforeRunbook(cluster, isDeferred ? { ...selection, skipsManifests: true } : selection);
  if (typeof plan !== 'string' || task === undefined) return { first: [], runbook: undefined, last: first };
  return { first, runbook: { task, plan }, last: tasksAfterRunbook(cluster, selection) };
}

/** The tasks of a schedule, in order. */
export function allTasks({ first, runbook, last }: Schedule): readonly Task[] {
  return [...first, ...(runbook === undefined ? [] : [runbook.task]), ...last];
}

/**
 * The plan of a cluster that is in the lock.
 *
 * @param hasWork Whether the run may change the cluster. It can do so without a row, for example with `--all-steps`.
 */
export function describePlan({ name, deployed, rows }: ClusterOutput, hasWork: boolean, style: TerminalStyle): string {
  if (hasWork && rows.length === 0) return `${name} (${describeShape(deployed!)}): the program matches the lock\n`;
  return formatChanges([{ name, deployed: deployed!, changes: rows }], style);
}

/** The commands of a schedule. Empty if it has none. */
export function describeSteps(cluster: ClusterOutput, planned: Schedule): string {
  const tasks = allTasks(planned);
  return tasks.length === 0 ? '' : `\nSteps:\n${formatTasks(withStatusTask(cluster, tasks))}`;
}
