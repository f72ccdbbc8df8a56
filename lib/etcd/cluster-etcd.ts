/** The etcd of a cluster, for the constructs in it that read its snapshots. */
import type { IConstruct } from 'constructs';

import { markedClusterOf } from '../topology/cluster-mark';
import type { EtcdVersion } from './version';

/** A version of etcd, and an image that has it. */
export interface EtcdSoftware {
  readonly version: EtcdVersion;
  readonly image: string;
}

const clusters = new WeakMap<IConstruct, () => EtcdSoftware>();

/** Records which etcd a cluster runs. */
export function setClusterEtcd(cluster: IConstruct, etcd: () => EtcdSoftware): void {
  clusters.set(cluster, etcd);
}

/** The etcd of a construct's cluster. Undefined outside a cluster, and if its distribution has not recorded one. */
export function clusterEtcdOf(scope: IConstruct): EtcdSoftware | undefined {
  const cluster = markedClusterOf(scope);
  return cluster && clusters.get(cluster)?.();
}
