/** The etcd quota of a cluster, and the size of the volumes on which Pods work with its snapshots. */
import { Lazy } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { markedClusterOf } from '../topology/cluster-mark';
import type { EtcdConnection } from './connection';

/** Returns bytes, or undefined if the quota is unknown. It is called at synth, because settings may be patched until then. */
type Quota = () => number | undefined;

const DEFAULT_QUOTA = 2 * 2 ** 30;
const quotas = new WeakMap<IConstruct | EtcdConnection, Quota>();

/** Records the quota of a cluster's etcd, or of an external one. */
export function setEtcdQuota(owner: IConstruct | EtcdConnection, quota: Quota): void {
  quotas.set(owner, quota);
}

/** The recorded quota in bytes; undefined if it is unknown. */
export function quotaOf(owner: IConstruct | EtcdConnection | undefined): number | undefined {
  return owner && quotas.get(owner)?.();
}

/**
 * The default size of a volume, as a lazy quantity. It grows in proportion to the quota.
 *
 * @param usualGib The size for etcd's default quota, which is also the smallest.
 * @param external The etcd, if it may be another than that of the scope's cluster.
 */
export function sizeForQuota(scope: IConstruct, usualGib: number, external?: EtcdConnection): string {
  const produce = (): string => {
    const quota = quotaOf(external) ?? quotaOf(markedClusterOf(scope)) ?? DEFAULT_QUOTA;
    return `${Math.ceil(usualGib * Math.max(1, quota / DEFAULT_QUOTA))}Gi`;
  };
  return Lazy.any({ produce }) as string;
}
