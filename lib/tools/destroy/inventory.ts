import { describeShape } from '../../changes/change-report';
import { STORED } from '../../changes/lock/stored-values';
import { stringAt } from '../../core/schema/fields-at';
import { formatTable } from '../../core/terminal/table';
import type { ApplyRun } from '../apply/apply-run';
import type { ClusterOutput } from '../apply/cluster-output';
import { readCreationRecord } from '../apply/creation/creation-record';
import { isInCloud } from '../apply/tasks/cloud-commands';
import { lastLines, runCommand } from '../apply/tasks/run-command';
import type { CommandLine } from '../apply/tasks/command-line';
import { readKnownMachines } from '../project/known-machines';
import { CommandError } from '../system/errors';
import { section } from '../system/section';
import type { ClusterHost } from './hosts';
import { hostsOf } from './hosts';
import type { IdentifiedHost } from './identify-hosts';
import { identifyHosts } from './identify-hosts';
import type { Destruction } from './teardowns';

/** How the list of machines marks one that stays. */
const KEPT = 'keep  ';
/** How it marks a resource of the user. */
const OF_USER = 'stay  ';

const STAYS_IN_CLOUD =
  "the disks of retired masters, the state's bucket, and networks and addresses that the program only names";
const STAYS_ON_HYPERVISORS = 'pools, networks, the disks of retired masters, and lost hypervisors';

/** What is left of a cluster. */
export interface Inventory {
  /** The hosts that have answered, and have a part of it. */
  readonly hosts: readonly IdentifiedHost[];
  /** A line for each machine, or each group of other resources with a tab before its contents. Undefined if the hosts stay. */
  readonly machines: readonly string[] | undefined;
  /** A line for each machine that stays, although it may be the cluster's. */
  readonly keptMachines: readonly string[];
  /** A line for each resource that the user has added to the cluster's. */
  readonly userResources: readonly string[];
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
  const machines = listed?.filter((line) => !line.startsWith(KEPT) && !line.startsWith(OF_USER));
  const markedAs = (mark: string): readonly string[] =>
    listed?.flatMap((line) => (line.startsWith(mark) ? line.slice(mark.length) : [])) ?? [];
  const answered = await identifyHosts(run, destruction, hostsOf(run.cluster, skipped));
  const hosts = answered.filter(({ isInCluster }) => isInCluster);
  if (machines?.length === 0 && hosts.length > 0) {
    const where = isInCloud(run.cluster)
      ? 'the Terraform state is empty. Check `backend`'
      : 'not on a hypervisor of the program. Check their URIs, and `prefix`';
    throw new CommandError(`${hosts[0]!.name} is running, but ${where}`);
  }
  if (answered.length === 0) rejectUnprovedMachines(run.cluster);
  const isEmpty = (machines ?? hosts).length === 0;
  const withoutData = new Set(answered.flatMap(({ address, hasData }) => (hasData ? [] : address)));
  const mayHaveData = !isEmpty && all.some(({ role, address }) => role === 'master' && !withoutData.has(address));
  const masters = hosts.filter(({ role, hasData }) => role === 'master' && hasData);
  const isStopped =
    masters.length > 0 && masters.every(({ isBeingDestroyed, api }) => isBeingDestroyed && api === undefined);
  const [keptMachines, userResources] = [markedAs(KEPT), markedAs(OF_USER)];
  return { hosts, machines, keptMachines, userResources, isEmpty, needsBackup: mayHaveData && !isStopped };
}

/** Another project with the same folder, name and bucket has the same state. */
function rejectUnprovedMachines(cluster: ClusterOutput): void {
  const { name, folder, deployed, lockPath } = cluster;
  if (!isInCloud(cluster) || deployed !== undefined || readCreationRecord(folder) !== undefined) return;
  if (readKnownMachines(folder).machines.length === 0) return;
  throw new CommandError(
    `nothing was changed: ${name} is not in ${lockPath}, and none of its machines answers, so they may be another project's. ` +
      'Pull the lock, or fix the login. Without --delete-resources, this command prints how to destroy them by hand',
  );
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

function describeMachine(line: string): readonly string[] {
  const [name, contents = 'the machine, and all data on its disks'] = line.split('\t');
  return [`- ${name}`, contents];
}

/** Lists what goes and what stays. */
export function describeInventory(
  { cluster, log }: ApplyRun,
  { hosts, machines, keptMachines, userResources, isEmpty }: Inventory,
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
    ...(machines?.map(describeMachine) ?? hostRows),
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
      : [isInCloud(cluster) ? STAYS_IN_CLOUD : STAYS_ON_HYPERVISORS, ...keptMachines, ...userResources]),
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
