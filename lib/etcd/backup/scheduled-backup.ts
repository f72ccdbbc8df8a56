import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { markedClusterOf } from '../../topology/cluster-mark';
import type { IOffClusterCopy } from './off-cluster';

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
  if (cluster !== undefined) listeners.get(cluster)?.(backup);
}
