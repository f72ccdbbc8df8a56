import type { AuditPolicy } from '../audit/policy';
import type { EtcdBackupProps } from '../etcd/backup/backup-props';
import type { EtcdConnection } from '../etcd/connection';
import type { SchedulerExtender } from './scheduler-extender';

/**
 * Options of the etcd backup. kubeadm takes the props of `EtcdBackup`, except the etcd version and the images that come
 * from the cluster. Deckhouse takes `schedule`, `hostPath` and `offCluster`, and then the options that
 * `DeckhouseArchiveCopy` has too, except `timeZone`. It rejects the others with KV2205.
 */
export interface EtcdBackupOptions extends Omit<
  EtcdBackupProps,
  'version' | 'image' | 'toolImage' | 'external' | 'hostPath'
> {
  /**
   * Minute, hour, day of month, month, day of week.
   *
   * @default - depends on the distribution
   */
  readonly schedule?: string;
  /**
   * The folder on each master. Choose one outside etcd's data directory, preferably on another disk, so that a full
   * disk or a restore does not affect the backup.
   *
   * @default - depends on the distribution
   */
  readonly hostPath?: string;
}

/** Options of the cluster's etcd. */
export interface EtcdOptions {
  /**
   * The scheduled etcd backup. `false` turns it off on kubeadm.
   *
   * @default - daily on Deckhouse, every 6 hours with `Kubeadm`, and none with `ExistingKubeadm`
   */
  readonly backup?: EtcdBackupOptions | false;
  /**
   * An external etcd, for example `ExternalEtcd.connection`.
   *
   * @default - each master runs a member
   */
  readonly external?: EtcdConnection;
}

/** Options of a cluster that its distribution implements. */
export interface ClusterOptions {
  /** The audit policy of the API server; undefined if the program sets none. */
  readonly audit?: AuditPolicy | undefined;
  /** The etcd options; undefined if the program does not set them. */
  readonly etcd?: (EtcdOptions & { readonly backup?: EtcdBackupOptions }) | undefined;
  /** Scheduler extenders; undefined if there are none. */
  readonly scheduler?: readonly SchedulerExtender[] | undefined;
  /** The options that the program sets to `false`. They are undefined above, and must not get a default. */
  readonly turnedOff?: readonly ClusterOption[] | undefined;
}

/**
 * A cluster option that not every distribution supports. An unsupported option is rejected, so that users do not
 * discover the missing feature only when they need it.
 */
export type ClusterOption = 'audit' | 'endpoint' | 'etcd.backup' | 'etcd.external' | 'scheduler';

/** Every option, with the names of this library's distributions that support it. */
export const OPTION_SERVED_BY: Readonly<Record<ClusterOption, readonly string[]>> = {
  audit: ['Deckhouse', 'kubeadm'],
  endpoint: ['Deckhouse', 'kubeadm'],
  'etcd.backup': ['Deckhouse', 'kubeadm'],
  'etcd.external': ['kubeadm'],
  scheduler: ['Deckhouse', 'kubeadm'],
};
