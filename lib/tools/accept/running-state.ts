import type { ClusterRecord, RecordedHost } from '../../changes/lock/cluster-record';
import { itemsAt, stringAt } from '../../core/schema/fields-at';
import { withoutHosts } from '../../plan/delivered-changes';
import { CommandError } from '../system/errors';
import type { Kubectl } from '../system/kubectl';
import type { TextSink } from '../system/text-sink';
import { withRunningDefaults } from './adopted-defaults';
import { readSetting } from './cluster-facts';
import { withFacts } from './corrections';

/** A version in a record, and how to read it from the cluster. */
interface VersionSource {
  /** The key of its field. */
  readonly key: string;
  readonly read: (kubectl: Kubectl, record: ClusterRecord) => string | undefined;
}

const VERSIONS: Readonly<Record<string, VersionSource>> = {
  kubeadm: {
    key: 'kubeadm kubernetesVersion',
    read: (kubectl, record) => /^v?(\d+\.\d+\.\d+)/.exec(readSetting(kubectl, record, 'kubernetesVersion') ?? '')?.[1],
  },
  Deckhouse: {
    key: 'release',
    read: (kubectl) => {
      const [deployment] = kubectl.get({
        resource: 'deployment',
        names: ['deckhouse'],
        namespace: 'd8-system',
      }).objects;
      return /^v?(\d+\.\d+)/.exec(
        stringAt(deployment, 'metadata', 'annotations', 'core.deckhouse.io/version') ?? '',
      )?.[1];
    },
  },
};

/**
 * Corrects the record of a program that is ahead of its cluster, so that the plan has the difference.
 *
 * @param out Receives what differs.
 * @throws CommandError if the cluster is unreachable, or lacks a master of the program.
 */
export function withRunningState(name: string, record: ClusterRecord, kubectl: Kubectl, out: TextSink): ClusterRecord {
  const running = withRunningVersion(name, withRunningNodes(name, record, kubectl, out), kubectl, out);
  return withRunningDefaults(name, running, kubectl, out);
}

/** Whether a Node is the machine of a host. Its name may differ, as Deckhouse takes it from the machine. */
export function isNodeOf(name: string, { address }: RecordedHost, node: unknown): boolean {
  return stringAt(node, 'metadata', 'name') === name || (address !== undefined && hasAddress(node, address));
}

/** Whether a Node reports an address. */
export function hasAddress(node: unknown, address: string): boolean {
  return itemsAt(node, 'status', 'addresses').some((entry) => stringAt(entry, 'address') === address);
}

/** The version that a cluster runs. Undefined if it cannot be read. */
export function readRunningVersion(kubectl: Kubectl, record: ClusterRecord): string | undefined {
  return VERSIONS[record.platform]?.read(kubectl, record);
}

function withRunningVersion(name: string, record: ClusterRecord, kubectl: Kubectl, out: TextSink): ClusterRecord {
  const source = VERSIONS[record.platform];
  if (source === undefined) return record;
  const version = source.read(kubectl, record);
  if (version === undefined) out.write(`The version of ${name} cannot be read, and is taken from the program.\n`);
  if (version === undefined || version === record.version) return record;
  out.write(`${name} runs ${version}, and the program has ${record.version}. The lock records ${version}.\n`);
  return { ...withFacts(record, [{ key: source.key, name: 'version', value: version }]), version };
}

function withRunningNodes(name: string, record: ClusterRecord, kubectl: Kubectl, out: TextSink): ClusterRecord {
  const { objects: nodes } = kubectl.get({ resource: 'nodes' });
  if (nodes.length === 0) {
    out.write(`The nodes of ${name} cannot be read, and are taken from the program.\n`);
    return record;
  }
  // The name of a host without an address may be a placeholder.
  const hosts = Object.entries(record.hosts).filter(([, { address }]) => address !== undefined);
  const absent = hosts.filter((host) => !nodes.some((node) => isNodeOf(...host, node))).map(([host]) => host);
  const masters = absent.filter((host) => record.hosts[host]!.role !== 'worker');
  if (masters.length > 0) {
    throw new CommandError(
      `${name} has no node ${masters.join(', ')}: describe its masters as they are, adopt it, and then change the program`,
    );
  }
  // In the lock, these nodes would be planned for removal.
  const unlisted = nodes.filter((node) => !hosts.some((host) => isNodeOf(...host, node)));
  if (hosts.length > 0 && unlisted.length > 0) {
    const names = unlisted.map((node) => stringAt(node, 'metadata', 'name')).join(', ');
    out.write(`These nodes are not in the program, and are left alone: ${names}.\n`);
  }
  if (absent.length === 0) return record;
  out.write(`These hosts are not nodes yet, and stay in the plan: ${absent.join(', ')}.\n`);
  return withoutHosts(record, absent);
}
