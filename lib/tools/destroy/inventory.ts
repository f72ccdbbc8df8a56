import { describeShape } from '../../changes/change-report';
import { STORED } from '../../changes/lock/stored-values';
import { stringAt } from '../../core/schema/fields-at';
import { formatTable } from '../../core/terminal/table';
import type { ApplyRun } from '../apply/apply-run';
import { lastLines, runCommand } from '../apply/tasks/run-command';
import type { CommandLine } from '../apply/tasks/command-line';
import { CommandError } from '../system/errors';
import { section } from '../system/section';
import type { ClusterHost } from './hosts';
import { hostsOf } from './hosts';
import type { IdentifiedHost } from './identify-hosts';
import { identifyHosts } from './identify-hosts';
import type { Destruction } from './teardowns';

/** What is left of a cluster. */
export interface Inventory {
  /** The hosts that have answered, and have a part of it. */
  readonly hosts: readonly IdentifiedHost[];
  /** A line for each machine. Undefined if the hosts stay. */
  readonly machines: readonly string[] | undefined;
  /** Whether there is no host or machine to change. */
  readonly isEmpty: boolean;
  /** False if no master has data, or if an earlier run has stopped the cluster after its last backup. */
  readonly needsBackup: boolean;
}

/**
 * Inspects the hosts and the machines, and changes nothing.
 *
 * @param skipped The hosts not to contact.
 * @throws CommandError if one of the others cannot be checked, or belongs to another cluster.
 */
export async function takeInventory(
  run: ApplyRun,
  destruction: Destruction,
  skipped: readonly ClusterHost[],
): Promise<Inventory> {
  const all = hostsOf(run.cluster);
  const machines = destruction.machines && (await listMachines(run, destruction.machines.list));
  const answered = await identifyHosts(run, destruction, hostsOf(run.cluster, skipped));
  const hosts = answered.filter(({ isInCluster }) => isInCluster);
  if (machines?.length === 0 && hosts.length > 0) {
    throw new CommandError(
      `${hosts[0]!.name} is running, but not on a hypervisor of the program. Check their URIs, and \`prefix\``,
    );
  }
  const isEmpty = (machines ?? hosts).length === 0;
  const withoutData = new Set(answered.flatMap(({ address, hasData }) => (hasData ? [] : address)));
  const mayHaveData = !isEmpty && all.some(({ role, address }) => role === 'master' && !withoutData.has(address));
  const masters = hosts.filter(({ role, hasData }) => role === 'master' && hasData);
  const isStopped =
    masters.length > 0 && masters.every(({ isBeingDestroyed, api }) => isBeingDestroyed && api === undefined);
  return { hosts, machines, isEmpty, needsBackup: mayHaveData && !isStopped };
}

async function listMachines({ log }: ApplyRun, command: CommandLine): Promise<readonly string[]> {
  const outcome = await log.during('listing the machines', [], () => runCommand(command));
  if (outcome.status !== 0)
    throw new CommandError(`nothing was changed, because the machines cannot be listed:\n${lastLines(outcome)}`);
  return outcome.stdout.split('\n').filter((line) => line !== '');
}

/** Lists what goes and what stays. */
export function describeInventory(
  { cluster, log }: ApplyRun,
  { hosts, machines, isEmpty }: Inventory,
  skipped: readonly ClusterHost[],
): string {
  const { name, deployed, wanted, lockPath } = cluster;
  const record = deployed ?? wanted;
  const known = new Set([...hostsOf(cluster).map((host) => host.name), ...hosts.map(({ nodeName }) => nodeName)]);
  const unknownNodes = [...new Set(hosts.flatMap(({ nodes }) => nodes))].filter((node) => !known.has(node));
  const hasExternalEtcd = stringAt(record.fields, 'kubeadm etcd', 'value') !== STORED.stackedEtcd;
  const hostRows = hosts.map((host) => [
    `- ${host.name} (${host.address})`,
    `${host.role === 'master' && !hasExternalEtcd ? 'etcd data, ' : ''}Pods, keys, settings and services`,
  ]);
  const going = [
    ...(machines?.map((machine) => [`- ${machine}`, 'the machine, and all data on its disks']) ?? hostRows),
    ...(deployed === undefined ? [] : [[`- ${lockPath}`, `the entry of ${name}`]]),
    [`- ${cluster.folder}`, 'the journals, which are renamed'],
  ];
  const staying = [
    "the backups in ~/.kvorum, and the program's secrets",
    'off-cluster backups, until a new cluster with the same storage prunes them',
    ...(machines === undefined
      ? [
          'persistent volumes, packages and users on the hosts',
          'scheduled backups on the masters, which move to a subfolder destroyed-DATE',
          ...skipped.map((host) => `everything on ${host.name}: reinstall it before it runs again`),
        ]
      : ['pools, networks, the disks of retired masters, and lost hypervisors']),
    ...unknownNodes.map((node) => `the node ${node}, which is in neither the program nor the lock`),
    ...(hasExternalEtcd ? ['the data in the external etcd, which a new cluster would find'] : []),
  ];
  return [
    isEmpty ? `Nothing of ${name} was found on its hosts.\n` : '',
    section(
      `Destroying ${name} (${describeShape(record)}) removes:`,
      formatTable(
        going.map((cells) => ({ cells, color: 'red' })),
        log.style,
      ),
    ),
    section('These stay:', staying),
  ].join('');
}
