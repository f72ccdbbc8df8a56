import { ClusterNetwork } from 'kvorum/kubeadm';
import type { ClusterRecord } from 'kvorum/operations';

import { compareClusters } from '../../lib/plan/compare-clusters';
import { takeChanges, takeOrdinaryChanges } from '../../lib/plan/delivered-changes';
import { ofKubeadm } from '../cluster/deployed-programs';
import { recordOf, rowsBetween } from './records';

const podSubnet = '10.244.0.0/16';
const recordWith = (network: ClusterNetwork): ClusterRecord =>
  recordOf(ofKubeadm(1, { network }, [], { runbooks: false }));
const deliveries = (before: ClusterRecord, after: ClusterRecord): readonly string[] =>
  compareClusters(before, after).map(({ delivery }) => delivery);

/** @param workloads Keys with spaces between them, or a path. */
function networkOf(workloads: string): ClusterRecord {
  if (workloads === '') return recordWith(ClusterNetwork.none({ podSubnet }));
  const text = workloads.replace(/(\w+)\/(\w+) ?/g, '---\napiVersion: apps/v1\nkind: $1\nmetadata: {name: $2}\n');
  return recordWith(ClusterNetwork.manifest(workloads.startsWith('/') ? workloads : text, { podSubnet }));
}

it('a setting of the Pod network has a row, which GitOps does not deliver', () => {
  const before = recordWith(ClusterNetwork.flannel());
  const after = recordWith(ClusterNetwork.flannel({ backend: 'host-gw' }));
  expect(rowsBetween(before, after)).toEqual([
    '~ ConfigMap kube-flannel/flannel | data."net-conf.json" | Pod network: restart its Pods afterwards',
  ]);
  expect(takeOrdinaryChanges(before, after, true).taken).toEqual([]);
});

it.each([
  ['DaemonSet/cilium', 'DaemonSet/cilium DaemonSet/envoy', 'network'],
  ['DaemonSet/cilium DaemonSet/envoy', 'DaemonSet/cilium', 'deletion'],
  ['DaemonSet/flannel DaemonSet/multus', 'DaemonSet/calico DaemonSet/multus', 'person'],
  ['DaemonSet/flannel', 'Deployment/operator', 'person'],
  ['DaemonSet/flannel', '', 'person'],
  ['/usr/share/flannel.yml', '/usr/share/calico.yml', 'person'],
])('from "%s" to "%s" is one row, with the delivery %s', (before, after, delivery) => {
  expect(deliveries(networkOf(before), networkOf(after))).toEqual([delivery]);
});

it('a partial record keeps the open rows of the network', () => {
  const before = networkOf('DaemonSet/cilium Deployment/old');
  const updated = networkOf('DaemonSet/cilium Deployment/new');
  expect(deliveries(takeChanges(before, updated, ({ delivery }) => delivery === 'network').record, updated)).toEqual([
    'deletion',
  ]);
  const replaced = {
    ...networkOf('DaemonSet/calico'),
    objects: { ...before.objects, 'ConfigMap/web': '0'.repeat(12) },
  };
  expect(deliveries(takeOrdinaryChanges(before, replaced).record, replaced)).toEqual(['person']);
});

it('an object that moves from a chart into the network is not to be deleted', () => {
  const none = networkOf('');
  const before = { ...none, objects: { ...none.objects, 'DaemonSet/cilium': '0'.repeat(12) } };
  expect(deliveries(before, networkOf('DaemonSet/cilium'))).toEqual(['person']);
});
