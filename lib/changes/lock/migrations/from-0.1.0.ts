import type { ClusterRecord } from '../cluster-record';
import { STORED } from '../stored-values';
import type { TrackedFields } from '../tracked-fields';
import { withUnknown } from '../unknown-parts';

/** The fields that 0.1.0 tracked without listing them. */
const TRACKED: TrackedFields = {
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

const ETCD = 'kubeadm etcd';

/** 0.1.0 recorded neither itself, nor the program, nor the route. It had another identifier for an external etcd. */
export function migrateFrom010(record: ClusterRecord): ClusterRecord {
  const { library, tracked = TRACKED, route, fields } = record;
  const etcd = fields[ETCD];
  const renamed = etcd?.value === 'outside of the cluster' && { [ETCD]: { ...etcd, value: STORED.externalEtcd } };
  return withUnknown({ ...record, library: library ?? '0.1.0', tracked, fields: { ...fields, ...renamed } }, [
    ...(library === undefined ? (['program'] as const) : []),
    ...(route === undefined ? (['zones'] as const) : []),
  ]);
}
