import { existsSync, readdirSync, renameSync } from 'node:fs';
import { join, parse } from 'node:path';

import { Lock } from '../../changes/lock/lock';
import { contradicts, readOwner } from '../../changes/owner';
import type { HostNotice } from '../../kubeadm/installer/destroy/host-scripts';
import { parseNotices, RESET_PHASES, resetScript } from '../../kubeadm/installer/destroy/host-scripts';
import type { HostsTeardown } from '../../topology/cluster-step';
import { ROUTES_FILE } from '../../topology/machine-list';
import { changeLock } from '../accept/locked-file';
import type { ApplyRun } from '../apply/apply-run';
import { readCreationRecord } from '../apply/creation/creation-record';
import { findOtherJournalOwner } from '../apply/journal';
import type { CommandLine } from '../apply/tasks/command-line';
import { lastLines, runCommand } from '../apply/tasks/run-command';
import { runbookTask } from '../apply/tasks/tasks';
import { CommandError } from '../system/errors';
import { formatKvorum } from '../system/invocation';
import { confirmByTyping } from '../system/question';
import { section } from '../system/section';
import type { ClusterHost } from './hosts';
import { hostsOf, runOnHosts } from './hosts';
import type { Inventory } from './inventory';
import { describeInventory, takeInventory } from './inventory';
import type { Destruction } from './teardowns';

const RESET_SECONDS = 900;
const BACK_UP = { id: 'back-up', title: 'Take a last backup, and verify it' };
const RESET_HOSTS = { id: 'reset', title: 'Remove the cluster from the workers, and then from the masters' };
const DESTROY_MACHINES = { id: 'machines', title: 'Destroy the machines with their disks' };
const FORGET = { id: 'forget', title: 'Retire the lock entry and the journals' };

/** The choices of the operator. */
export interface DestroyOptions {
  /** Whether the cluster's name was given with `--confirm`. */
  readonly isConfirmed: boolean;
  /** Whether to go on without asking if the last backup fails. */
  readonly allowsNoBackup: boolean;
  readonly isDryRun: boolean;
  /** The hosts not to contact. */
  readonly skippedHosts: readonly ClusterHost[];
}

/**
 * Destroys a cluster, or what a failed creation has left. It keeps no journal: the hosts show what is left to do.
 *
 * @throws CommandError if a check or a step fails, or the operator declines.
 */
export async function destroyCluster(run: ApplyRun, destruction: Destruction, options: DestroyOptions): Promise<void> {
  const { cluster, log, steps } = run;
  const { skippedHosts } = options;
  const masters = hostsOf(cluster, skippedHosts).filter(({ role }) => role === 'master');
  await run.locks.hold(
    masters.flatMap(({ address }) => address ?? []),
    run.options.ask !== undefined,
  );
  const inventory = await takeInventory(run, destruction, skippedHosts);
  const removal = destruction.machines === undefined ? RESET_HOSTS : DESTROY_MACHINES;
  const planned = [...(inventory.needsBackup ? [BACK_UP] : []), ...(inventory.isEmpty ? [] : [removal]), FORGET];
  log.write(describeInventory(run, inventory, skippedHosts));
  log.write(
    section(
      'Steps:',
      planned.map(({ title }, i) => `${i + 1}. ${title}`),
    ),
  );
  if (options.isDryRun) return;
  if (!options.isConfirmed) confirm(run);

  steps.expect(planned);
  run.checkOutput();
  if (inventory.needsBackup) await backUp(run, options);
  // The answer may have taken hours, and the operator may be on another network by now.
  rejectChanges(inventory, await takeInventory(run, destruction, skippedHosts));
  run.checkOutput();
  if (!inventory.isEmpty) {
    await log.during(steps.begin(removal), [], () =>
      destruction.machines === undefined
        ? resetHosts(run, destruction.hosts, inventory.hosts)
        : destroyMachines(run, destruction.machines.run),
    );
  }
  steps.begin(FORGET);
  forget(run);
  await run.synthesize();
  const untouched = [
    ...skippedHosts.map(({ name, address = 'no address' }) => `${name} (${address}), which was skipped`),
    ...inventory.keptMachines,
  ];
  log.write(
    untouched.length === 0
      ? `${cluster.name} is destroyed.\n${describeNextCluster(run, destruction)}`
      : section(
          `The lock no longer has ${cluster.name}. These were not changed, and may still run it, with its keys and data:`,
          untouched,
        ),
  );
}

function confirm({ cluster: { name }, log, options }: ApplyRun): void {
  if (options.ask === undefined) {
    const reason = options.yes ? '--yes is not enough to destroy a cluster' : 'there is no terminal to ask on';
    throw new CommandError(`nothing was changed: ${reason}. To go on, add --confirm ${name}`);
  }
  log.write('This cannot be undone.\n');
  if (!confirmByTyping(name, log)) throw new CommandError('it was not confirmed, and nothing was changed');
}

async function backUp(run: ApplyRun, { allowsNoBackup }: DestroyOptions): Promise<void> {
  const { cluster, log, options } = run;
  const label = run.steps.begin(BACK_UP);
  const command = runbookTask(cluster, BACK_UP.id, BACK_UP.title)?.commands[0];
  const outcome = command && (await log.during(label, [], () => runCommand(command, { echo: log })));
  if (outcome?.status === 0) return;
  const reason = outcome === undefined ? `${cluster.name} has no runbook back-up` : 'the last backup has failed';
  if (allowsNoBackup) return log.write(`warning: ${reason}\n`);
  if (run.agrees(`There is no new backup. Destroy ${cluster.name} without one?`)) return;
  throw new CommandError(
    `nothing was changed, because ${reason}. To go on without a backup, run:\n  ${options.invocation.command} --without-backup`,
  );
}

function rejectChanges(shown: Inventory, current: Inventory): void {
  const summarize = ({ hosts, machines, needsBackup }: Inventory): string =>
    JSON.stringify([machines ?? hosts.map(({ address }) => address), needsBackup]);
  if (summarize(shown) === summarize(current)) return;
  throw new CommandError('nothing was changed, because the hosts are no longer as listed. Run the same command again');
}

/** The workers go first, because only a running control plane can tell whose they are. */
async function resetHosts(run: ApplyRun, teardown: HostsTeardown, hosts: readonly ClusterHost[]): Promise<void> {
  const groups = [hosts.filter(({ role }) => role !== 'master'), hosts.filter(({ role }) => role === 'master')];
  const { deployed, wanted, folder } = run.cluster;
  const records = [deployed ?? readCreationRecord(folder) ?? wanted, wanted];
  const notices: (ClusterHost & HostNotice)[] = [];
  try {
    for (const phase of RESET_PHASES) {
      for (const group of groups) {
        const results = await runOnHosts(
          run,
          group,
          ({ role }) => resetScript(teardown, phase, role, records),
          RESET_SECONDS,
        );
        notices.push(
          ...results.flatMap(({ host, output }) => parseNotices(output).map((notice) => ({ ...host, ...notice }))),
        );
        const failures = results.flatMap(({ host, error }) => (error === undefined ? [] : `  ${host.name}: ${error}`));
        if (failures.length > 0) throw unfinishedError(run, failures.join('\n'));
      }
    }
  } finally {
    for (const [text, where] of Map.groupBy(notices, (notice) => notice.text)) {
      run.log.write(`${where[0]!.level}: ${where.map(({ name }) => name).join(', ')}: ${text}\n`);
    }
  }
}

async function destroyMachines(run: ApplyRun, command: CommandLine): Promise<void> {
  const outcome = await runCommand(command, { echo: run.log });
  if (outcome.status !== 0) throw unfinishedError(run, lastLines(outcome, 3));
}

function unfinishedError({ cluster, options }: ApplyRun, cause: string): CommandError {
  return new CommandError(
    `${cluster.name} is only partly destroyed:\n${cause}\nFix the cause, and run the same command again to continue:\n  ${options.invocation.command}`,
  );
}

/** The journals go first: without a lock entry, `kvorum apply` would take them for those of a new cluster. */
function forget(run: ApplyRun): void {
  const { name, folder, lockPath, deployed, wanted } = run.cluster;
  const isOwn = (command: string): boolean =>
    !contradicts(readOwner(folder), readOwner(folder, command)) &&
    findOtherJournalOwner(run.cluster, command) === undefined;
  for (const place of [folder, join(folder, 'runbooks')].filter((path) => existsSync(path))) {
    const journals = readdirSync(place).filter(
      (file) => /\.(?:journal|creation)$/.test(file) && isOwn(parse(file).name),
    );
    for (const file of journals) renameSync(join(place, file), join(place, `${file}.destroyed`));
  }
  if (deployed === undefined) return;
  run.hasRecorded = changeLock(lockPath, (lock = Lock.EMPTY) =>
    lock.without(lock._moved(name, wanted.moved ?? {}).name),
  );
}

function describeNextCluster({ cluster }: ApplyRun, { hosts, machines }: Destruction): string {
  const apply = formatKvorum(['apply', cluster.name], {});
  if (machines === undefined && hosts.hasInstaller) return `To create a new cluster on its hosts, run: ${apply}\n`;
  // Keys are known by the IDs of the machines there.
  if (existsSync(join(cluster.folder, ROUTES_FILE))) return `To create a new cluster, run: ${apply}\n`;
  const first = machines === undefined ? 'reinstall the hosts, ' : '';
  const forgetKeys = hostsOf(cluster).flatMap(({ address }) =>
    address === undefined ? [] : `ssh-keygen -R ${address}`,
  );
  return section(`To create a new cluster, ${first}forget the old SSH keys, and apply:`, [...forgetKeys, apply]);
}
