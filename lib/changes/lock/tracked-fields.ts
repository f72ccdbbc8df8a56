import type { ClusterRecord } from './cluster-record';
import { kindOf } from './object-keys';

/**
 * The fields that the writer of a record looks at, by kind or object: `spec.kubelet` with all that is in it, `!spec.kubelet.x` for what is
 * left out of it again, `nodeGroups.*.replicas` for each entry of a list, `*` for all. A field that is missing in the record was absent if
 * it is among them. Otherwise nobody looked.
 */
export type TrackedFields = Readonly<Record<string, readonly string[]>>;

/** The fields that the library looked at when the lock had version 1, which does not list them. They never change. */
export const OF_VERSION_1: TrackedFields = {
  ClusterConfiguration: [
    ...['clusterType', 'cloud', 'podSubnetCIDR', 'serviceSubnetCIDR', 'podSubnetNodeCIDRPrefix'],
    ...['kubernetesVersion', 'defaultCRI'],
  ],
  'ModuleConfig/control-plane-manager': [
    ...['spec.settings.apiserver', '!spec.settings.apiserver.publishAPI'],
    ...['spec.settings.etcd.maxDbSize', 'spec.settings.kubernetesVersion'],
  ],
  NodeGroup: [
    ...['spec.nodeType', 'spec.cri.type', 'spec.cri.containerd.maxConcurrentDownloads'],
    ...['spec.cri.containerdV2.maxConcurrentDownloads', 'spec.staticInstances.count'],
    ...['spec.staticInstances.labelSelector', 'spec.cloudInstances.classReference', 'spec.cloudInstances.minPerZone'],
    ...['spec.cloudInstances.maxPerZone', 'spec.cloudInstances.zones', 'spec.kubelet'],
  ],
  StaticClusterConfiguration: ['internalNetworkCIDRs'],
  StaticInstance: ['spec.address'],
  YandexClusterConfiguration: [
    ...['provider.cloudID', 'provider.folderID', 'masterNodeGroup.instanceClass', 'nodeNetworkCIDR'],
    ...['nodeGroups.*.replicas', 'nodeGroups.*.instanceClass'],
  ],
  YandexInstanceClass: ['spec', '!spec.networkType'],
  kubeadm: [
    ...[
      'kubernetesVersion',
      'network',
      'serviceSubnet',
      'dnsDomain',
      'kubeProxy',
      'encryption',
      'nodeFailure',
      'files',
    ],
    ...['extraArgs', 'featureGates', 'endpoint', 'audit', 'etcd'],
  ],
  release: ['*'],
};

/** Props that have been compared for as long as programs can have them. If an older record lacks one, so does its cluster. */
const ALWAYS_TRACKED: TrackedFields = { kubeadm: ['auditLog', 'certSANs', 'encryptionKeyNumber', 'folders'] };

/** The stacks of Terraform among the digests of a record. */
export const STACK = 'stack';
/** The block `terraform` of a stack: where its state lies, and the versions of its providers. */
export const SETTINGS = 'terraform';
/** The resources of stacks. */
export const RESOURCE = 'resource';
/** Files that are neither manifests nor part of a machine config. */
export const FILE = 'file';
/** The machine config of a host. */
export const MACHINE = 'machine';
/** Security groups and their rules are recorded in full: they hold no secrets, and a reviewer has to see who can reach a cluster. */
export const SECURITY_RULES = /^resource\/yandex_vpc_security_group(?:_rule)?\./;
/** The scripts that prepare hypervisors and create machines. Not every lock that has files has these. */
export const LIBVIRT_SCRIPT = /\/libvirt\/[^/]+\.sh$/;

/**
 * Whether the writer of a record looked at a field, or at a sort of objects.
 *
 * @param object Its object: `NodeGroup/worker`.
 * @param property Its place in it; empty for the object.
 * @returns Undefined for what no table knows: strategies from elsewhere tell of their own fields.
 */
export function isTracked(
  { tracked = OF_VERSION_1 }: Pick<ClusterRecord, 'tracked'>,
  object: string,
  property = '',
): boolean | undefined {
  const rows = tracked[object] ?? tracked[kindOf(object)];
  if (rows === undefined) return undefined;
  const steps = stepsOf(property);
  let [longest, isIn] = [-1, false];
  for (const row of [...rows, ...(ALWAYS_TRACKED[object] ?? [])]) {
    const isOut = row.startsWith('!');
    const wanted = row === '*' ? [] : stepsOf(isOut ? row.slice(1) : row);
    if (wanted.length <= longest || !wanted.every((step, i) => (step === '*' ? i < steps.length : step === steps[i])))
      continue;
    [longest, isIn] = [wanted.length, !isOut];
  }
  return isIn;
}

/** The steps of a path; `a["b.c"][0]` has three. */
function stepsOf(path: string): readonly string[] {
  return path.match(/"(?:[^"\\]|\\.)*"|\[\d+\]|[^.[]+/g) ?? [];
}
