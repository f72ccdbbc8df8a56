import { describeShape } from '../../changes/change-report';
import { STORED } from '../../changes/lock/stored-values';
import { stringAt } from '../../core/schema/fields-at';
import { formatTable } from '../../core/terminal/table';
import type { ApplyRun } from '../apply/apply-run';
import type { ClusterOutput } from '../apply/cluster-output';
import { lastLines, runCommand } from '../apply/tasks/run-command';
import type { CommandLine } from '../apply/tasks/command-line';
import { CommandError } from '../system/errors';
import { section } from '../system/section';
import type { ClusterHost } from './hosts';
import { hostsOf } from './hosts';
import type { IdentifiedHost } from './identify-hosts';
import { identifyHosts } from './identify-hosts';
import type { Destruction } from './teardowns';

/** How the list of machines marks one that stays. */
const KEPT = 'keep  ';

/** What is left of a cluster. */
export interface Inventory {
  /** The hosts that have answered, and have a part of it. */
  readonly hosts: readonly IdentifiedHost[];
  /** A line for each machine. Undefined if the hosts stay. */
  readonly machines: readonly string[] | undefined;
  /** A line for each machine that stays, although it may be the cluster's. */
  readonly keptMachines: readonly string[];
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
  const listed = destruction.machines && (await listMachines(run, destruction.machines.list));
  const machines = listed?.filter((line) => !line.startsWith(KEPT));
  const keptMachines = listed?.flatMap((line) => (line.startsWith(KEPT) ? line.slice(KEPT.length) : [])) ?? [];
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
  return { hosts, machines, keptMachines, isEmpty, needsBackup: mayHaveData && !isStopped };
}

async function listMachines({ log }: ApplyRun, command: CommandLine): Promise<readonly string[]> {
  const outcome = await log.during('listing the machines', [], () => runCommand(command));
  if (outcome.status !== 0)
    throw new CommandError(`nothing was changed, because the machines cannot be listed:\n${lastLines(outcome)}`);
  return outcome.stdout.split('\n').filter((line) => line !== '');
}

function describeEmpty(cluster: ClusterOutput, skipped: readonly ClusterHost[]): string {
  const checked = hostsOf(cluster, skipped).map(({ name }) => name);
  if (checked.length === 0) return `All hosts of ${cluster.name} are skipped, so none was checked.\n`;
  return `Nothing of ${cluster.name} was found on ${skipped.length === 0 ? 'its hosts' : checked.join(', ')}.\n`;
}

/** Lists what goes and what stays. */
export function describeInventory(
  { cluster, log }: ApplyRun,
  { hosts, machines, keptMachines, isEmpty }: Inventory,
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
    "the backups and the kubeconfig in ~/.kvorum, and the program's secrets",
    'off-cluster backups, until you delete them from their storage',
    ...(machines === undefined
      ? [
          'persistent volumes, audit logs, packages, users and system settings on the hosts',
          'files in /etc/kubernetes that neither kvorum nor kubeadm has written',
          'scheduled backups on the masters, which move to a subfolder destroyed-DATE',
          ...skipped.map((host) => `everything on ${host.name}: reinstall it before it runs again`),
        ]
      : ['pools, networks, the disks of retired masters, and lost hypervisors', ...keptMachines]),
    ...unknownNodes.map((node) => `the node ${node}, which is in neither the program nor the lock`),
    ...(hasExternalEtcd ? ['the data in the external etcd, which a new cluster would find'] : []),
  ];
  return [
    isEmpty ? describeEmpty(cluster, skipped) : '',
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
