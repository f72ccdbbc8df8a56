import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { markedClusterOf } from '../../topology/cluster-mark';
import { claimName, safeClusterName, shortNameOf } from '../../topology/cluster-name';
import type { IOffClusterCopy } from './off-cluster';
import { identifyStorage } from './storage-access';

/** A CronJob that makes or copies backups. */
export interface ScheduledBackup {
  readonly cronJob: ApiObject;
  readonly offCluster: IOffClusterCopy | undefined;
  /** Whether it can succeed, and should run, as soon as the cluster exists. */
  readonly runsAtCreation: boolean;
}

const listeners = new WeakMap<IConstruct, (backup: ScheduledBackup) => void>();

/** Calls a function for each backup that is added to a cluster, also after the cluster's constructor has returned. */
export function onScheduledBackup(cluster: IConstruct, listener: (backup: ScheduledBackup) => void): void {
  listeners.set(cluster, listener);
}

/** Registers a backup with its cluster, if it is in one. */
export function registerScheduledBackup(backup: ScheduledBackup): void {
  const cluster = markedClusterOf(backup.cronJob);
  if (cluster === undefined) return;
  listeners.get(cluster)?.(backup);
  claimName(cluster, () => {
    const storage = identifyStorage(backup.offCluster?._access);
    const key = `${storage}\0${safeClusterName(shortNameOf(cluster))}`;
    return storage === undefined ? undefined : { place: 'one backup storage', key };
  });
}

const defaults = new WeakMap<IConstruct, IConstruct>();

/** Marks the backup that a cluster has without being asked. One that the program adds later replaces it. */
export function markDefaultBackup(cluster: IConstruct, backup: IConstruct): void {
  defaults.set(cluster, backup);
}

/** Removes the default backup of the cluster that a scope belongs to, if it has one. */
export function removeDefaultBackup(scope: IConstruct): void {
  const cluster = markedClusterOf(scope);
  const backup = cluster && defaults.get(cluster);
  if (cluster === undefined || backup === undefined) return;
  cluster.node.tryRemoveChild(backup.node.id);
  defaults.delete(cluster);
}
