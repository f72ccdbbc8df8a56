import { describeShape } from '../../changes/change-report';
import { STORED } from '../../changes/lock/stored-values';
import { stringAt } from '../../core/schema/fields-at';
import { formatTable } from '../../core/terminal/table';
import type { ApplyRun } from '../apply/apply-run';
import { lastLines, runCommand } from '../apply/tasks/run-command';
import type { CommandLine } from '../apply/tasks/command-line';
import { CommandError } from '../system/errors';
import { section } from '../system/section';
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
  /** False only if it is certain that no master has data. */
  readonly mayHaveData: boolean;
}

/**
 * Inspects the hosts and the machines, and changes nothing.
 *
 * @param skipped The names of the hosts not to contact.
 * @throws CommandError if one of the others cannot be checked, or belongs to another cluster.
 */
export async function takeInventory(
  run: ApplyRun,
  destruction: Destruction,
  skipped: readonly string[],
): Promise<Inventory> {
  const all = hostsOf(run.cluster);
  const machines = destruction.machines && (await listMachines(run, destruction.machines.list));
  const asked = all.filter(({ name }) => !skipped.includes(name));
  const answered = await identifyHosts(run, destruction, asked);
  const hosts = answered.filter(({ isInCluster }) => isInCluster);
  if (machines?.length === 0 && hosts.length > 0) {
    throw new CommandError(
      `${hosts[0]!.name} is running, but not on a hypervisor of the program. Check their URIs, and \`prefix\``,
    );
  }
  const isEmpty = (machines ?? hosts).length === 0;
  const withoutData = new Set(answered.flatMap(({ address, hasData }) => (hasData ? [] : address)));
  const mayHaveData = !isEmpty && all.some(({ role, address }) => role === 'master' && !withoutData.has(address));
  return { hosts, machines, isEmpty, mayHaveData };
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
  skipped: readonly string[],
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
    "the backups in ~/.kvorum and off the hosts, and the program's secrets",
    ...(machines === undefined
      ? [
          'on the hosts: scheduled backups, persistent volumes, packages and users',
          ...skipped.map((host) => `everything on ${host}: reinstall it before it runs again`),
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
