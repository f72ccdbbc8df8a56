import { safeClusterName } from '../../topology/cluster-name';
import type { MasterStates } from '../apply/access/master-locks';
import { describeUnreachable } from '../apply/access/master-locks';
import { confirmHostKeys } from '../apply/access/wait-for-masters';
import type { ApplyRun } from '../apply/apply-run';
import type { ClusterOutput } from '../apply/cluster-output';
import { validateCaExpiry } from '../apply/creation/expired-ca';
import { failedChecks, missingPrograms, stopOnProblems } from '../apply/preflight';
import { isInCloud } from '../apply/tasks/cloud-commands';
import type { CommandLine } from '../apply/tasks/command-line';
import { formatTasks, runTasks } from '../apply/tasks/run-tasks';
import type { Task } from '../apply/tasks/tasks';
import { runbookTask, tasksOf } from '../apply/tasks/tasks';
import { CommandError } from '../system/errors';
import { confirmByTyping } from '../system/question';
import { section } from '../system/section';
import { describeSnapshot } from './describe-snapshot';
import type { KeptData } from './kept-data';
import { chooseNewest, describeKeptData, findKeptData, saveKeptData } from './kept-data';
import type { DeletionConsent } from './lost-machines';
import { replaceLostMachines } from './lost-machines';
import { readSnapshot } from './read-snapshot';
import { masterNames, validateKeys, validateProgram, validateSnapshot } from './validate-restore';

/** The choices of the operator. */
export interface RestoreOptions extends DeletionConsent {
  /** The path of the snapshot. Undefined to take the newest data on the etcd disks of lost masters. */
  readonly snapshot: string | undefined;
  /** Whether the snapshot may take the place of such data, which is set aside. */
  readonly setsDataAside: boolean;
  /** The command that restores that data instead. */
  readonly fromDiskCommand: string;
  /** Whether it may come from another cluster. */
  readonly isForeign: boolean;
  /** What distinguishes this restore from an earlier one of the same snapshot. */
  readonly round: string | undefined;
}

/**
 * Restores a cluster from a snapshot with its runbook. If all masters are empty, it installs them first. In a cloud,
 * it gives lost masters new machines.
 *
 * @throws CommandError if a check or a step fails, or the operator declines.
 */
export async function restoreCluster(run: ApplyRun, options: RestoreOptions): Promise<void> {
  if (options.snapshot !== undefined) return restoreSnapshot(run, options.snapshot, options);
  const install = installTask(run.cluster);
  if (install === undefined || !isInCloud(run.cluster)) {
    throw new CommandError(
      '--from-disk is for a kubeadm cluster in a cloud, whose masters this command can install. Name a snapshot instead',
    );
  }
  const states = await reachMasters(run, install, options);
  // A master that does not answer may have the newest data.
  stopOnProblems(describeUnreachable(states));
  const file = await saveKeptData(run, await findKeptData(run, states));
  return restoreSnapshot(run, file, { ...options, setsDataAside: true });
}

async function restoreSnapshot(run: ApplyRun, file: string, options: RestoreOptions): Promise<void> {
  const { cluster } = run;
  const restore = restoreTask(cluster, file, options);
  const install = installTask(cluster, isInCloud(cluster) || options.setsDataAside ? ['--set-data-aside'] : []);
  run.log.write(`${await describeSnapshot(file, Date.now())}\n`);
  if (install === undefined) {
    rejectEmptyCluster(cluster, await run.holdMasters(true));
    return runOnExistingMasters(run, restore);
  }
  const snapshot = await readSnapshot(file);
  stopOnProblems([
    ...validateSnapshot(cluster, snapshot, options.isForeign),
    ...missingPrograms(run, [install, restore]),
  ]);
  const state = snapshot.hasChecksum ? 'is intact' : 'has no checksum, so damage may go unnoticed';
  run.log.write(`${file} ${state}. It has the CA of ${cluster.name}.\n`);

  const states = await reachMasters(run, install, options);
  if (findInstalledMasters(states, snapshot.digest).length === states.size) return runOnExistingMasters(run, restore);
  stopOnProblems([
    ...validateProgram(cluster),
    ...validateCaExpiry(cluster),
    ...validateKeys(cluster, snapshot),
    ...validateMasters(states, snapshot.digest),
  ]);
  const kept = await findKeptData(run, states);
  // A run that has begun to install the masters for this snapshot had the operator's consent.
  const isResumed = [...states.values()].some((one) => one.type === 'held' && one.installingFor === snapshot.digest);
  if (!options.setsDataAside && !isResumed) rejectKeptData(run, kept, options);
  stopOnProblems(await failedChecks(run, [install]));
  run.log.write(section('This etcd data is moved to /var/lib/etcd-old on its master:', describeKeptData(kept)));
  run.log.write(
    `The masters of ${cluster.name} have no ${kept.length === 0 ? 'data' : 'control plane'}. To restore it:\n${formatTasks([install, restore])}`,
  );
  confirm(run, options);
  run.steps.expect([install, restore]);

  // No manifest is applied, so the empty cluster has no scheduled backup that could replace the real ones.
  await runTasks(run, [install, restore], {
    before: async (task) => {
      if (task === install) {
        // A master may have come back during the prompt.
        stopOnProblems(validateMasters(await run.holdMasters(), snapshot.digest));
        await run.locks.mark(`installing ${snapshot.digest}`);
      } else {
        await run.api.reconnect('empty');
        await run.locks.mark('installed');
      }
    },
  });
  await run.api.reconnect('new');
}

async function reachMasters(run: ApplyRun, install: Task, consent: DeletionConsent): Promise<MasterStates> {
  if (isInCloud(run.cluster)) await replaceLostMachines(run, install, consent);
  // status.sh needs the workers' keys too. Only a master's key can stop the restore.
  await confirmHostKeys(run, install);
  return run.holdMasters();
}

function rejectKeptData({ options }: ApplyRun, kept: readonly KeptData[], { fromDiskCommand }: RestoreOptions): void {
  if (kept.length === 0) return;
  throw new CommandError(
    [
      'nothing was restored, because the etcd disks of the lost masters have data that may be newer than the snapshot:',
      ...describeKeptData(kept).map((line) => `  ${line}`),
      ...(chooseNewest(kept) === undefined ? [] : ['To recover from the newest of them, run:', `  ${fromDiskCommand}`]),
      'To restore the snapshot anyway, and move that data to /var/lib/etcd-old, run:',
      `  ${options.invocation.command} --set-data-aside`,
    ].join('\n'),
  );
}

/** The runbook verifies the snapshot on the masters, and asks. */
async function runOnExistingMasters(run: ApplyRun, restore: Task): Promise<void> {
  run.api.choose();
  await runTasks(run, [restore]);
  await run.api.reconnect('new');
}

function restoreTask(cluster: ClusterOutput, snapshot: string, { isForeign, round }: RestoreOptions): Task {
  const task = runbookTask(cluster, 'restore-cluster', 'Restore the snapshot', [
    ...['--snapshot', snapshot],
    ...(isForeign ? ['--foreign'] : []),
    ...(round === undefined ? [] : ['--round', round]),
  ]);
  if (task === undefined) {
    throw new CommandError(
      `${cluster.name} has no runbook restore-cluster. If its etcd is external, use the runbooks of that etcd`,
    );
  }
  // The API may be down.
  return { ...task, commands: task.commands.map(({ words }) => ({ words })) };
}

/** The step that creates a kubeadm cluster, for the masters alone: the workers keep running. Undefined if there is none. */
function installTask(cluster: ClusterOutput, flags: readonly string[] = []): Task | undefined {
  // The other steps read manifests, which a program with errors has not written.
  const steps = cluster.steps.filter(({ creates }) => creates === true);
  const create = tasksOf({ ...cluster, steps }).find(({ isManual }) => !isManual);
  if (create === undefined || cluster.wanted.platform !== 'kubeadm') return undefined;
  const forMasters = ({ words }: CommandLine): CommandLine => ({
    words: [...words, ...flags, ...masterNames(cluster.wanted)],
  });
  return {
    ...create,
    id: 'install-masters',
    title: 'Install the masters',
    commands: create.commands.map(forMasters),
    check: create.check && forMasters(create.check),
  };
}

/** The masters with a control plane, except those that a restore of this snapshot is still installing. */
function findInstalledMasters(states: MasterStates, digest: string): readonly string[] {
  return [...states].flatMap(([address, state]) =>
    state.type === 'held' && state.hasData && !state.hasKeptData && state.installingFor !== digest ? address : [],
  );
}

function validateMasters(states: MasterStates, digest: string): readonly string[] {
  const withData = findInstalledMasters(states, digest).map(
    (address) =>
      `the master ${address} is not empty, and its data may be newer than the snapshot. ` +
      'Run `kvorum status` to see how to recover from it, or reinstall its operating system',
  );
  return [...describeUnreachable(states), ...withData];
}

function rejectEmptyCluster({ name, wanted }: ClusterOutput, states: MasterStates): void {
  if (states.size === 0 || [...states.values()].some((state) => state.type !== 'held' || state.hasData)) return;
  const fix =
    wanted.platform === 'kubeadm'
      ? "If the program has a `phase`, set it to 'bootstrap' and acknowledge KV6607 until they are up; otherwise install them as you did before"
      : 'Bootstrap a new cluster from the same program';
  stopOnProblems([`the masters of ${name} are empty, and this command cannot install them. ${fix}. Then run it again`]);
}

/** Asks the runbook's question before the installation, so that the runbook does not wait for the operator after it. */
function confirm({ cluster, log }: ApplyRun, { readLine }: RestoreOptions): void {
  const phrase = safeClusterName(cluster.name);
  log.write('Everything written after the snapshot is lost.\n');
  if (!confirmByTyping(phrase, log, readLine)) throw new CommandError('it was not confirmed, and nothing was changed');
  process.env.KVORUM_CONFIRMED = phrase;
}
