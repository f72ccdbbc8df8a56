import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { oldData } from '../../../runbooks/steps/restore';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { FORGET_POD_SUBNET } from './pod-subnet';
import source from './restored-data.sh';

const BASH = new BashFile(source);

/** Checks the restored data while the API is still down. Once it is up, the scheduled backup may run at any moment. */
export function verifyRestoredData(cluster: KubeadmRunbookCluster): Step {
  return {
    ...BASH.step('verify_restored'),
    id: 'verify',
    title: text('etcd has the data of the snapshot, and the masters have its keys'),
    hosts: cluster.masterNames,
    expect: text('The namespaces that the cluster had when the snapshot was taken.'),
    look: 'etcdctl get /registry/namespaces/ --prefix --keys-only',
    seconds: 60,
    back: oldData(cluster),
    effects: [],
  };
}

/** Nodes get their Pod subnets in the order in which they join, so a new master may use another one than in the snapshot. */
export function resetPodSubnets({ masterNames }: KubeadmRunbookCluster): Step {
  return {
    ...BASH.step('reset_pod_subnet', { forget_pod_subnet: FORGET_POD_SUBNET }),
    id: 'pod-subnets',
    title: text('flannel uses no other Pod subnet than that of the restored Node'),
    hosts: masterNames,
    expect: text('The file is gone. Skip this step on masters that have no flannel, or are older than the snapshot.'),
    look: 'ls /run/flannel/subnet.env',
    seconds: 60,
    back: text('nothing to roll back'),
    effects: [],
  };
}
