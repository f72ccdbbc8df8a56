import { hostOfTarget } from '../../../changes/compare/platform-rules';
import type { Delivery } from '../../../changes/delivery';
import { isNetworkReplaced } from '../../../changes/rows/pod-network';
import { PLATFORMS } from '../../../plan/compare-clusters';
import type { ClusterOutput } from '../cluster-output';
import { isInCloud, OPEN_ACCESS } from './cloud-commands';
import type { Task } from './tasks';
import { deliversObjects, narrowTask, tasksOf } from './tasks';

/** What a run does with the objects that the plan does not decide about, by their keys: first deliveries, changed secrets and hooks. */
export interface FirstDeliveries {
  /** The cluster has them as the program describes them. */
  readonly matching: ReadonlySet<string>;
  /** They are sent, even without a row in the plan. */
  readonly approved: ReadonlySet<string>;
  /** They are not sent, even with a row. */
  readonly withheld: ReadonlySet<string>;
  /** Imported objects that match. They are not sent, and still need consent once they differ. */
  readonly untouched: ReadonlySet<string>;
  /** The hosts whose Nodes get other labels or taints, without consent and with it. Undefined if they were not compared. */
  readonly nodes?: { readonly changed: readonly string[]; readonly overwritten: readonly string[] };
  /** The entries of machine configs whose secrets are replaced. Undefined if there are none. */
  readonly hostSecrets?: readonly { readonly host: string; readonly entry: string }[];
}

export const NO_FIRST_DELIVERIES: FirstDeliveries = {
  matching: new Set(),
  approved: new Set(),
  withheld: new Set(),
  untouched: new Set(),
};

/** What decides which steps a change of a running cluster needs, besides its plan. */
export interface Selection {
  readonly skipsManifests: boolean;
  /** Whether to run steps for which the plan has no row, too. */
  readonly runsAll: boolean;
  /** The IDs of the steps that an earlier run has left unfinished. */
  readonly unfinished: readonly string[];
  readonly firstDeliveries?: FirstDeliveries;
  /** Undefined if there is no terminal. */
  readonly ask?: unknown;
}

/** The steps that may run on an existing cluster. */
function availableTasks(cluster: ClusterOutput, skipsManifests: boolean): readonly Task[] {
  return tasksOf(cluster).filter(({ creates, delivers }) => {
    if (delivers === 'network') return !isNetworkReplaced(cluster.deployed?.network, cluster.wanted.network);
    return delivers === 'manifest' ? !skipsManifests : creates !== true || delivers !== undefined;
  });
}

/** The steps that may send objects to an existing cluster. */
export function objectTasks(cluster: ClusterOutput, skipsManifests: boolean): readonly Task[] {
  return availableTasks(cluster, skipsManifests).filter(({ manifests }) => manifests.length > 0);
}

/** The steps that deliver the rows of the plan, and those that accompany every change of machines. */
export function selectTasks(cluster: ClusterOutput, selection: Selection, more: readonly Delivery[] = []): Task[] {
  const { skipsManifests, runsAll, unfinished } = selection;
  const deliveries = new Set([...cluster.rows.map(({ delivery }) => delivery), ...more]);
  if (hasUnfinishedStacks(cluster, unfinished)) deliveries.add('stack');
  if (selection.firstDeliveries?.hostSecrets !== undefined) deliveries.add('host update');
  const changedHosts = new Set(
    cluster.rows.flatMap(({ target, delivery }) =>
      delivery === 'none' ? [] : (hostOfTarget(target, PLATFORMS) ?? []),
    ),
  );
  const tasks = availableTasks(cluster, skipsManifests).flatMap((task) => {
    if (!task.isManual || task.hosts.length === 0) return task;
    const narrowed = forHosts(task, changedHosts, cluster);
    // Hosts are recorded with their objects, so the plan no longer names one that has failed to join.
    return narrowed.length === 0 && waitsForJoin(task) && unfinished.includes(task.id) ? task : narrowed;
  });
  const joinsByManifest = skipsManifests ? [] : newHostsOfManifests(cluster);
  const isNeeded = (task: Task): boolean => {
    const { id, delivers, once } = task;
    if (delivers === 'interactive' && selection.ask === undefined) return false;
    if (unfinished.includes(id)) return true;
    if (waitsForJoin(task) && task.hosts.some((host) => joinsByManifest.includes(host))) return true;
    return delivers !== undefined && (deliveries.has(delivers) || (runsAll && once !== true && !task.isManual));
  };
  // Manifests alone must not need the credentials of a cloud.
  const changesMachines =
    deliveries.has('stack') ||
    deliveries.has('host update') ||
    tasks.some((task) => isNeeded(task) && !deliversObjects(task) && task.delivers !== 'node');
  const { approved, withheld, nodes } = selection.firstDeliveries ?? NO_FIRST_DELIVERIES;
  const namespaces = cluster.deployed?.namespaces;
  const imported = new Set(cluster.wanted.imported);
  const maySend = (key: string): boolean => (imported.has(key) ? approved.has(key) : !withheld.has(key));
  return tasks.flatMap((task) => {
    if (task.delivers === 'node')
      return forNodes(task, nodes, isNeeded(task) || (changesMachines && task.hosts.length > 0));
    if (isNeeded(task)) return narrowTask(task, namespaces, maySend) ?? [];
    if (task.manifests.length > 0) return narrowTask(task, namespaces, (key) => approved.has(key)) ?? [];
    return changesMachines && accompanies(task) ? task : [];
  });
}

/** Stacks are recorded together. If the program is reverted halfway, no row tells that the first ones have changed. */
function hasUnfinishedStacks(cluster: ClusterOutput, unfinished: readonly string[]): boolean {
  if (!isInCloud(cluster)) return false;
  const stacks = tasksOf(cluster).flatMap(({ id, delivers }) => (delivers === 'stack' ? id : []));
  return [OPEN_ACCESS, ...stacks].some((id) => unfinished.includes(id));
}

/** The steps that a runbook builds on: new machines, and the objects that are not held back. */
export function tasksBeforeRunbook(cluster: ClusterOutput, selection: Selection): readonly Task[] {
  const { deployed, wanted } = cluster;
  const hasNewHosts = Object.keys(wanted.hosts).some((name) => !Object.hasOwn(deployed?.hosts ?? {}, name));
  return selectTasks(cluster, { ...selection, runsAll: false }, hasNewHosts ? ['stack'] : []).filter(
    (task) => (task.delivers === 'stack' || deliversObjects(task)) && !task.isManual,
  );
}

/** The steps that complete a runbook: the hosts get their whole configuration, and the released objects are applied. */
export function tasksAfterRunbook(cluster: ClusterOutput, selection: Selection): readonly Task[] {
  return selectTasks(cluster, selection, ['host update', 'manifest']).filter((task) => !task.isManual);
}

/** Whether hosts join without a command or a person, so that the task only waits for them. */
export function waitsForJoin({ isManual, delivers, hints, until }: Task): boolean {
  return isManual && delivers === 'host update' && hints.length === 0 && until?.command !== undefined;
}

/** The hosts that the cluster sets up once it gets their objects. */
function newHostsOfManifests({ rows, deployed }: ClusterOutput): readonly string[] {
  return rows
    .flatMap(({ target, delivery }) => (delivery === 'manifest' ? (hostOfTarget(target, PLATFORMS) ?? []) : []))
    .filter((host) => !Object.hasOwn(deployed?.hosts ?? {}, host));
}

/** A task for Nodes runs if the plan needs it or a Node differs, and gets the operator's consent as arguments. */
function forNodes(task: Task, nodes: FirstDeliveries['nodes'], isPlanned: boolean): readonly Task[] {
  const { changed = [], overwritten = [] } = nodes ?? {};
  if (!isPlanned && changed.length + overwritten.length === 0) return [];
  const consent = overwritten.flatMap((host) => ['--overwrite', host]);
  const commands = task.commands.map((command) => ({ ...command, words: [...command.words, ...consent] }));
  // The review has already listed its changes.
  return [{ ...task, commands, listChanges: undefined }];
}

function accompanies(task: Task): boolean {
  return task.delivers === undefined && task.once !== true && !task.isManual;
}

/** Narrows a person's task to the hosts that change, so that nobody is told to boot a running master. */
function forHosts(task: Task, changed: ReadonlySet<string>, { wanted }: ClusterOutput): readonly Task[] {
  const hosts = task.hosts.filter((host) => changed.has(host));
  const others = Object.keys(wanted.hosts).filter((host) => !hosts.includes(host));
  const hints = task.hints.filter((hint) => !others.some((host) => hint.includes(`/hosts/${host}/`)));
  return hosts.length === 0 ? [] : [{ ...task, hosts, hints }];
}
