import { PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import type { FieldsOf } from '../../core/schema/schema';
import { integer, object, optional, required, text } from '../../core/schema/schema';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import type { EtcdConnection } from '../connection';
import { ETCD_CONNECTION } from '../connection';
import type { EtcdCronJobProps } from '../jobs/cron-job-props';
import { CRON_JOB_DEFAULTS, CRON_JOB_FIELDS } from '../jobs/cron-job-props';
import { CRON_JOB_NAME_PATTERN, SIZE_PATTERN, SPAN_PATTERN } from '../patterns';
import type { EtcdVersion } from '../version';
import { VERSION } from '../version';
import type { AgeEncryption } from './age-encryption';
import { AGE_ENCRYPTION } from './age-encryption';
import type { IOffClusterCopy } from './off-cluster';
import { OFF_CLUSTER_COPY } from './off-cluster';

/** A CronJob that restores the newest backup and counts its keys. */
export interface RestoreDrill {
  /**
   * Minute, hour, day of month, month, day of week.
   *
   * @default 0 3 * * 0
   */
  readonly schedule?: string;
  /**
   * Maximum age of the newest backup, for example `24h`. If it is older, the drill fails.
   *
   * @default 24h
   */
  readonly maxAge?: string;
}

/** Files of the API server to include in a backup. */
export interface ControlPlaneFiles {
  /**
   * The folder on the node with the cluster's CAs and keys.
   *
   * @default /etc/kubernetes/pki
   */
  readonly pkiPath?: string;
  /**
   * The file on the node with the keys that encrypt Secrets, the API server's `--encryption-provider-config`. Without
   * it, encrypted Secrets cannot be read from any snapshot.
   *
   * @default - none: Secrets are not encrypted
   */
  readonly encryptionConfigPath?: string;
}

/** Props of `EtcdBackup`. */
export interface EtcdBackupProps extends EtcdCronJobProps {
  /** The etcd version, which must match the image. */
  readonly version: EtcdVersion;
  /** The image with `etcd` and `etcdctl`, pinned to a version tag or a digest. It needs no shell. */
  readonly image: string;
  /**
   * The image with the restore program, if `image` does not contain it: `etcdctl` for 3.4, `etcdutl` since 3.5.
   *
   * @default - `image`, whose `etcdctl` restores before 3.6
   */
  readonly restoreImage?: string;
  /**
   * An etcd that does not run on the control-plane nodes. The Pod uses the API server's client certificate, and the first member
   * that has a leader. It excludes `endpoint`, `pkiPath` and `hostNetwork`.
   *
   * @default - the member on the Pod's node
   */
  readonly external?: EtcdConnection;
  /**
   * The folder for backups on the node: outside etcd's data directory, preferably on another disk. It is created if it
   * is missing.
   */
  readonly hostPath: string;
  /**
   * Minute, hour, day of month, month, day of week. After a restore, changes since the last backup are lost.
   *
   * @default 0 *\/6 * * *
   */
  readonly schedule?: string;
  /**
   * The number of verified backups to keep on a node. The newest is always kept.
   *
   * @default 12
   */
  readonly keep?: number;
  /**
   * Also keep backups that are younger than this number of days.
   *
   * @default - only the number counts
   */
  readonly keepDays?: number;
  /**
   * The percentage of the backup disk that must stay free. Otherwise a run fails before it saves. The kubelet evicts
   * Pods below 15.
   *
   * @default 17
   */
  readonly minimumFree?: number;
  /**
   * Encrypts snapshots before they are stored.
   *
   * @default - none: they are on the node in plain text, readable by root
   */
  readonly encryption?: AgeEncryption;
  /**
   * Other files that you need to rebuild a lost cluster, in addition to the snapshot. Requires `encryption`.
   *
   * @default - none: store them elsewhere
   */
  readonly controlPlaneFiles?: ControlPlaneFiles;
  /**
   * The storage outside the cluster to which backups are copied.
   *
   * @default - none, with a warning
   */
  readonly offCluster?: IOffClusterCopy;
  /**
   * A CronJob that restores the newest backup, from the off-cluster copy if there is one.
   *
   * @default - none
   */
  readonly drill?: RestoreDrill;
  /**
   * Disk space for a run: four times the size of the database, plus 256Mi.
   *
   * @default - 10Gi, or five times the cluster's etcd quota if that is more
   */
  readonly workSize?: string;
  /**
   * Memory limit of each container.
   *
   * @default 2Gi
   */
  readonly memoryLimit?: string;
  /**
   * The name of the CronJob; the name of the drill ends in `-drill`. It is also the label of the off-cluster copies.
   *
   * @default - the construct's id
   */
  readonly name?: string;
}

/** The schema fields of the props. */
export const BACKUP_FIELDS: FieldsOf<EtcdBackupProps> = {
  ...CRON_JOB_FIELDS,
  version: required(VERSION),
  image: required(text(IMAGE_PATTERN)),
  restoreImage: optional(text(IMAGE_PATTERN)),
  external: optional(ETCD_CONNECTION),
  hostPath: required(text(PLAIN_PATH_PATTERN)),
  schedule: optional(text()),
  keep: optional(integer({ min: 1, max: 1000 })),
  keepDays: optional(integer({ min: 1, max: 3650, unit: 'days' })),
  minimumFree: optional(integer({ min: 0, max: 90, unit: '%' })),
  encryption: optional(AGE_ENCRYPTION),
  controlPlaneFiles: optional(
    object<ControlPlaneFiles>({
      pkiPath: optional(text(PLAIN_PATH_PATTERN)),
      encryptionConfigPath: optional(text(PLAIN_PATH_PATTERN)),
    }),
  ),
  offCluster: optional(OFF_CLUSTER_COPY),
  drill: optional(object<RestoreDrill>({ schedule: optional(text()), maxAge: optional(text(SPAN_PATTERN)) })),
  workSize: optional(text(SIZE_PATTERN)),
  memoryLimit: optional(text(SIZE_PATTERN)),
  name: optional(text({ ...CRON_JOB_NAME_PATTERN, maxLength: 46 })),
};

/** The schema of the props. */
export const BACKUP_PROPS = object<EtcdBackupProps>(BACKUP_FIELDS);

/** Defaults of the props. */
export const BACKUP_DEFAULTS = {
  ...CRON_JOB_DEFAULTS,
  schedule: '0 */6 * * *',
  keep: 12,
  keepDays: 0,
  minimumFree: 17,
  memoryLimit: '2Gi',
} as const;

/** The work volume for etcd's default quota, in GiB. */
export const USUAL_WORK_SIZE = 10;

/** Defaults of a drill. */
export const DRILL_DEFAULTS = { schedule: '0 3 * * 0', maxAge: '24h' } as const;

/** Props with their defaults. */
export type FilledBackupProps = EtcdBackupProps &
  Required<Pick<EtcdBackupProps, keyof typeof BACKUP_DEFAULTS | 'name' | 'endpoint' | 'workSize'>>;
