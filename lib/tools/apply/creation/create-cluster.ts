import { describeShape, formatRows } from '../../../changes/change-report';
import type { ObjectOrigins } from '../../../changes/lock/object-origins';
import { withOrigins } from '../../../changes/lock/object-origins';
import { compareClusters } from '../../../plan/compare-clusters';
import { withoutManifests } from '../../../plan/delivered-changes';
import { section } from '../../system/section';
import type { MasterStates } from '../access/master-locks';
import { describeUnreachable } from '../access/master-locks';
import { waitForMasters } from '../access/wait-for-masters';
import type { ApplyRun } from '../apply-run';
import { ChartHooks } from '../charts/chart-hooks';
import { KeptValues } from '../charts/keep-generated';
import type { ClusterOutput } from '../cluster-output';
import { withStatusTask } from '../health';
import { OriginSurvey } from '../origins/origin-survey';
import { failedChecks, missingPrograms, problemOf, providesHosts, stopOnProblems } from '../preflight';
import { describeApplied } from '../record/applied-record';
import { recordCluster, storeInCluster } from '../record/record-changes';
import { compareLiveObjects, unplannedChanges } from '../review/live-changes';
import type { PlatformChecks } from '../review/platform-review';
import { recordFirstSecrets } from '../secrets/secret-review';
import { manifestCommands } from '../tasks/manifest-commands';
import { keysOf, objectsOf } from '../tasks/manifest-objects';
import { formatTasks, runTasks } from '../tasks/run-tasks';
import type { Task } from '../tasks/tasks';
import { runbookTask, tasksOf, waitForManifests } from '../tasks/tasks';
import { adopt } from './adopt-cluster';
import { CreationRecord } from './creation-record';
import { findUnexplainedMasters } from './existing-masters';
import { validateCaExpiry } from './expired-ca';

/** How a cluster has got into the lock. `edited` is a creation with edits that are still in the plan. */
export type Arrival = 'created' | 'edited' | 'adopted';

/** A master has data, so the cluster must not be created. */
class ClusterExists extends Error {
  /** @param alternative What to do instead of adopting, if it is not certain that there is a cluster. */
  public constructor(
    message: string,
    public readonly alternative?: string,
  ) {
    super(message);
  }
}

/** The steps that create a cluster, and its first backups. */
function creationTasks(cluster: ClusterOutput, skipsManifests: boolean): readonly Task[] {
  // Objects that make masters or nodes cannot stay open rows, because the cluster is not complete without them.
  const canStayOpen = skipsManifests && withoutManifests(cluster.wanted) !== undefined;
  const steps = tasksOf(cluster).flatMap((task) => {
    if (!skipsManifests || task.isManual || task.delivers !== 'manifest') return task;
    return canStayOpen ? [] : waitForManifests(cluster, task);
  });
  const backup = runbookTask(cluster, 'back-up', 'Take the first backup, and verify it');
  // With GitOps, the CronJob may not exist yet.
  const scheduled = skipsManifests
    ? undefined
    : runbookTask(cluster, 'run-scheduled-backup', 'Run the scheduled backup once', ['--new-cluster']);
  return [...steps, backup, scheduled].filter((task) => task !== undefined);
}

/** What `apply` does with a cluster that is not in the lock. */
export function describeCreation(cluster: ClusterOutput, skipsManifests: boolean): string {
  const { name, lockPath, wanted } = cluster;
  const tasks = creationTasks(new ChartHooks(cluster).select(cluster), skipsManifests);
  if (!tasks.some(({ creates }) => creates)) {
    return `${name} is not in ${lockPath}, and the program has no step that creates it. It can only be adopted.\n`;
  }
  return `${name} (${describeShape(wanted)}) is not in ${lockPath}. To create it, kvorum takes these steps:\n${formatTasks(withStatusTask(cluster, tasks))}`;
}

/**
 * Creates a cluster that is not in the lock, or adopts it if it is running already.
 *
 * @throws CommandError if a check or a step fails, or the operator declines.
 */
export async function createOrAdopt(run: ApplyRun, platform: PlatformChecks): Promise<Arrival> {
  const { cluster, journal, options } = run;
  const all = creationTasks(cluster, options.skipsManifests);
  if (!all.some(({ creates }) => creates)) return adopt(run, 'the program describes a cluster that exists');
  try {
    return await create(
      run,
      platform,
      all.filter(({ id, once, isManual }) => !(journal.isDone(id) && (once === true || isManual))),
    );
  } catch (e) {
    if (!(e instanceof ClusterExists)) throw e;
    return adopt(run, e.message, e.alternative);
  }
}

async function create(run: ApplyRun, platform: PlatformChecks, tasks: readonly Task[]): Promise<Arrival> {
  const { cluster, options, locks, log } = run;
  const states = await run.holdMasters();
  if (!isResumed(run, states)) rejectData(states);
  log.write(describeCreation(cluster, options.skipsManifests));
  if (isResumed(run, states)) log.write('An earlier run has started this. It is continued.\n');
  const missing = missingPrograms(run, tasks);
  const checks = await failedChecks(run, tasks);
  // A check may have recorded the host keys.
  const known = await run.holdMasters(true);
  if (!isResumed(run, known)) rejectData(known);
  const hasApi = await answersAlready(run, known);
  if (hasApi) rejectFinished(run);
  const unreachable = describeUnreachable(known);
  const creator = tasks.findIndex(({ creates }) => creates);
  const hasNoHostsYet = tasks.slice(0, creator + 1).some(providesHosts);
  stopOnProblems([...missing, ...validateCaExpiry(cluster), ...(hasNoHostsYet ? [] : unreachable), ...checks]);
  if (!isResumed(run, known)) await rejectMachines(run, known);
  const creation = new CreationRecord(run);
  await creation.load(known);
  log.write(section('Edited since the cluster was formed:', formatRows(creation.edits, log.style)));
  if (hasApi) reviewLiveObjects(run, platform, creation);
  run.confirm();
  run.steps.expect(withStatusTask(cluster, creationTasks(cluster, options.skipsManifests)));
  creation.save();

  let origins: ObjectOrigins = {};
  const sent: Task[] = [];
  await runTasks(run, tasks, {
    before: async (task) => {
      // Hosts that form the cluster when they boot cannot be asked before.
      if (task.creates !== true || task.isManual) return;
      run.api.disconnect();
      const now = await waitForMasters(run, task, 'created');
      if (!isResumed(run, now)) rejectData(now);
      // A master that was silent before may have data.
      await creation.load(now);
      await locks.mark(`creating ${creation.save()}`);
    },
    commandsOf: async (task) => {
      if (task.manifests.length === 0) return task.commands;
      await run.api.connect(true);
      const survey = new OriginSurvey(run, withOrigins(cluster.wanted, origins), objectsOf([task]));
      log.write(survey.describe(keysOf([task])));
      survey.takeOver(keysOf([task]), (found) => (origins = found));
      const revised = withLiveState(run, task, origins);
      sent.push(revised);
      return manifestCommands(revised.manifests, origins.namespaces);
    },
  });
  const created = withOrigins(creation.result(tasks), origins);
  // No other tool owns the objects of a new cluster.
  const record = created.imported === undefined ? created : { ...created, imported: [] };
  await recordCluster(run, (options.skipsManifests ? withoutManifests(record) : undefined) ?? record);
  run.journal.remove();
  creation.remove();
  await locks.mark('created');
  await storeInCluster(run);
  await recordFirstSecrets(run, sent);
  return creation.edits.length > 0 && compareClusters(record, cluster.wanted).length > 0 ? 'edited' : 'created';
}

/** An interrupted creation may have sent generated values and hooks already. */
function withLiveState(run: ApplyRun, task: Task, { namespaces }: ObjectOrigins): Task {
  const kept = new KeptValues(run, run.cluster, namespaces);
  stopOnProblems(kept.problems(keysOf([task])));
  const hooks = new ChartHooks(kept.cluster, { kubectl: run.kubectl, namespaces, journal: run.journal });
  run.log.write(hooks.describe(keysOf([task])));
  return tasksOf(hooks.select(kept.cluster)).find(({ id }) => id === task.id)!;
}

/** Whether the data on the masters comes from a run that was interrupted, here or on another machine. */
function isResumed({ cluster, journal }: ApplyRun, states: MasterStates): boolean {
  const isMarked = [...states.values()].some((state) => state.type === 'held' && state.isBeingCreated);
  const tasks = tasksOf(cluster);
  const creator = tasks.find(({ creates }) => creates);
  // Hosts that form the cluster by themselves may do so during an earlier step, such as the one that creates them.
  const starters = creator?.isManual === true ? tasks : tasks.filter((task) => task === creator);
  return isMarked || starters.some(({ id }) => journal.has(id));
}

async function rejectMachines(run: ApplyRun, states: MasterStates): Promise<void> {
  const masters = await run.log.during('looking for existing machines', [], () => findUnexplainedMasters(run, states));
  if (masters.length === 0) return;
  const unreachable = describeUnreachable(states);
  for (const problem of unreachable) run.log.write(`warning: ${problem}\n`);
  run.log.write('A creation that began elsewhere continues once its masters answer over SSH.\n');
  throw new ClusterExists(
    `the state of its infrastructure already has ${masters.join(', ')}`,
    unreachable.length === 0
      ? undefined
      : 'If its masters are still booting, wait. Otherwise fix the SSH login or the jump host: see the warnings above. Then run the same command again',
  );
}

function rejectData(states: MasterStates): void {
  const used = [...states].flatMap(([address, state]) => (state.type === 'held' && state.hasData ? address : []));
  if (used.length > 0) throw new ClusterExists(`there is a control plane on ${used.join(', ')}`);
}

/** Whether an earlier run has got as far as a working API. */
async function answersAlready({ api }: ApplyRun, states: MasterStates): Promise<boolean> {
  const hasData = [...states.values()].some((state) => state.type === 'held' && state.hasData);
  return hasData && (await problemOf(() => api.connect(true))).length === 0;
}

/** People may have edited the objects of a cluster whose creation has failed at a late step. */
function reviewLiveObjects(run: ApplyRun, platform: PlatformChecks, { began, edits }: CreationRecord): void {
  const live = compareLiveObjects(run, undefined, run.options.skipsManifests);
  const edited = unplannedChanges(live, edits).filter(
    ({ after, property }) => property !== undefined || after !== 'new',
  );
  run.log.write(section('This run also changes (cluster -> program):', formatRows(edited, run.log.style)));
  stopOnProblems(platform.validate({ ...run.cluster, deployed: began }, live.changes, run.kubectl));
}

/** A colleague may have finished the creation that this checkout began, and changed the cluster since. */
function rejectFinished(run: ApplyRun): void {
  const applied = run.readSecret()?.applied;
  if (applied !== undefined)
    throw new ClusterExists(`another run has finished it: it is at ${describeApplied(applied)}`);
}
