import { withoutManifests } from '../../plan/delivered-changes';
import { adoptedRecord } from '../accept/adopted-record';
import { assumedFacts } from '../accept/cluster-facts';
import { CommandError } from '../system/errors';
import type { ApplyRun } from './apply-run';
import type { ClusterOutput } from './cluster-output';
import { statusTask } from './health';
import type { MasterStates } from './master-locks';
import { describeUnreachable } from './master-locks';
import { failedChecks, missingPrograms, providesHosts, stopOnProblems } from './preflight';
import { recordCluster, recordOfProgram, storeInCluster } from './record';
import { pause } from './run-command';
import { formatTasks, runTasks } from './run-tasks';
import type { Task } from './tasks';
import { runbookTask, tasksOf, waitForManifests } from './tasks';

/** How long a machine that has just been created may take to start its sshd. */
const BOOT_SECONDS = 300;

/** A master has data, so the cluster must not be created. */
class ClusterExists extends Error {}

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
  const tasks = creationTasks(cluster, skipsManifests);
  if (!tasks.some(({ creates }) => creates)) {
    return `${name} is not in ${lockPath}, and the program has no step that creates it. It can only be adopted.\n`;
  }
  const about = `${`${wanted.platform} ${wanted.version ?? ''}`.trim()}, ${wanted.masters} ${wanted.masters === 1 ? 'master' : 'masters'}`;
  const status = statusTask(cluster);
  return `${name} (${about}) is not in ${lockPath}. To create it:\n${formatTasks([...tasks, ...(status ? [status] : [])])}`;
}

/**
 * Creates a cluster that is not in the lock, or adopts it if it is running already.
 *
 * @throws CommandError if a check or a step fails, or the operator declines.
 */
export async function createOrAdopt(run: ApplyRun): Promise<'created' | 'adopted'> {
  const { cluster, journal, options } = run;
  const all = creationTasks(cluster, options.skipsManifests);
  if (!all.some(({ creates }) => creates)) return adopt(run, 'the program describes a cluster that exists');
  try {
    await create(
      run,
      all.filter(({ id, once, isManual }) => !(journal.isDone(id) && (once === true || isManual))),
    );
    return 'created';
  } catch (e) {
    if (!(e instanceof ClusterExists)) throw e;
    return adopt(run, e.message);
  }
}

async function create(run: ApplyRun, tasks: readonly Task[]): Promise<void> {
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
  const unreachable = describeUnreachable(known);
  const creator = tasks.findIndex(({ creates }) => creates);
  const hasNoHostsYet = tasks.slice(0, creator + 1).some(providesHosts);
  stopOnProblems([...missing, ...(hasNoHostsYet ? [] : unreachable), ...checks]);
  run.confirm();

  await runTasks(run, tasks, {
    before: async ({ creates, isManual }) => {
      // Hosts that form the cluster when they boot cannot be asked before.
      if (creates !== true || isManual) return;
      const now = await waitForMasters(run);
      if (!isResumed(run, now)) rejectData(now);
      await locks.mark('creating');
    },
  });
  const record = recordOfProgram(cluster);
  await recordCluster(run, (options.skipsManifests ? withoutManifests(record) : undefined) ?? record);
  await storeInCluster(run);
  await locks.mark('created');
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

function rejectData(states: MasterStates): void {
  const used = [...states].flatMap(([address, state]) => (state.type === 'held' && state.hasData ? address : []));
  if (used.length > 0) throw new ClusterExists(`there is a control plane on ${used.join(', ')}`);
}

/** A master that does not answer may have the data of a cluster. */
async function waitForMasters(run: ApplyRun): Promise<MasterStates> {
  const deadline = Date.now() + Math.min(BOOT_SECONDS, run.options.waitSeconds) * 1000;
  for (let attempt = 0; ; attempt++) {
    const states = await run.holdMasters(true);
    const problems = describeUnreachable(states);
    if (problems.length === 0) return states;
    if (Date.now() > deadline) {
      throw new CommandError(['the cluster is created only if every master answers:', ...problems].join('\n- '));
    }
    if (attempt === 0) run.log.write(`Waiting until every master answers. So far: ${problems[0]}\n`);
    await pause(attempt);
  }
}

async function adopt(run: ApplyRun, why: string): Promise<'adopted'> {
  const { cluster, options, log } = run;
  const { name, lockPath, wanted } = cluster;
  log.write(`${name} is not in ${lockPath}, but ${why}. No new cluster is created.\n`);
  log.write('If the lock was lost, restore it from version control. Adopting takes the settings from the program.\n');
  if (!options.adopts && !run.agrees(`Adopt the running cluster as ${name}?`)) {
    throw new CommandError(`${name} was not adopted. To adopt it, run the same command with --adopt`);
  }
  const { context, masters } = await run.api.connect();
  if (masters.length !== wanted.masters) {
    throw new CommandError(
      `the cluster has ${masters.length} masters (${masters.join(', ')}), and the program ${wanted.masters}: ` +
        'describe the cluster as it is, adopt it, and then change the program',
    );
  }
  const described = recordOfProgram(cluster);
  const record = assumedFacts(described).length === 0 ? described : adoptedRecord(name, described, context, log);
  // Nothing shows that the manifests were ever applied.
  await recordCluster(run, withoutManifests(record) ?? record);
  return 'adopted';
}
