import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape } from 'kvorum/operations';
import type { DeckhouseShapeProps, KubeadmShapeProps, ShapeHost } from 'kvorum/operations';

import type { RunbookCluster } from '../../lib/runbooks/cluster';

/** The cluster of a shape, as its runbooks know it. */
export function clusterOf(shape: ClusterShape): RunbookCluster {
  return shape._runbooks().runbooks._cluster;
}

/** Hosts `master-1` to `master-9`. */
export function hosts(count: number, first = 1): readonly ShapeHost[] {
  return Array.from({ length: count }, (_, i) => ({ name: `master-${first + i}`, address: `10.0.0.${first + i}` }));
}

/** A kubeadm cluster with some masters. */
export function kubeadmShape(masters: number, change: Partial<KubeadmShapeProps> = {}): ClusterShape {
  return ClusterShape.kubeadm({
    name: 'prod',
    kubernetes: '1.34',
    etcd: EtcdVersion.V3_6,
    endpoint: 'api.example.org:8443',
    masters: hosts(masters),
    ...change,
  });
}

/** The members of an etcd on machines of its own, as API servers know them. */
export function servers(count: number, first = 1): readonly string[] {
  return Array.from({ length: count }, (_, i) => `https://10.0.1.${first + i}:2379`);
}

/** A kubeadm cluster whose etcd runs on machines of its own. */
export function mastersAlone(masters: number, change: Partial<KubeadmShapeProps> = {}): ClusterShape {
  return kubeadmShape(masters, { externalEtcd: servers(3), ...change });
}

/** A Deckhouse cluster on static hosts: dhctl has set up the first master. */
export function deckhouseShape(masters: number, change: Partial<DeckhouseShapeProps> = {}): ClusterShape {
  return ClusterShape.deckhouse({
    name: 'prod',
    release: '1.76',
    etcd: EtcdVersion.V3_6,
    masters: hosts(masters),
    ...change,
  });
}

/** The etcd arbiter beside `master-1` and `master-2`. */
export const ARBITER: ShapeHost = { name: 'arbiter-1', address: '10.0.0.21' };

/** A Deckhouse cluster with two masters and an arbiter. */
export function arbiterShape(change: Partial<DeckhouseShapeProps> = {}): ClusterShape {
  return deckhouseShape(2, { arbiter: ARBITER, ...change });
}

/** An etcd on machines of its own. */
export function etcdShape(members: number, version = EtcdVersion.V3_5): ClusterShape {
  return ClusterShape.externalEtcd({ name: 'prod-etcd', etcd: version, members: hosts(members) });
}
