import { LABEL_PATTERN, PLAIN_PATH_PATTERN, SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { atMostOneOf, exactlyOneOf, flag, list, object, optional, required, text } from '../../core/schema/schema';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import type { AgeEncryption } from '../backup/age-encryption';
import { AGE_ENCRYPTION } from '../backup/age-encryption';
import type { IOffClusterCopy } from '../backup/off-cluster';
import { OFF_CLUSTER_COPY } from '../backup/off-cluster';
import type { EtcdSoftware } from '../cluster-etcd';
import { CRON_JOB_NAME_PATTERN, SIZE_PATTERN, SPAN_PATTERN } from '../patterns';
import type { EtcdVersion } from '../version';
import { VERSION } from '../version';

/** Props of `EtcdRestorePod`. The snapshot comes either from `snapshotPath` or from `offCluster`. */
export interface EtcdRestorePodProps {
  /**
   * The version of etcd that wrote the snapshot, which must match the image.
   *
   * @default - in a `MultiMasterCluster`, that of its etcd; elsewhere it is required
   */
  readonly version?: EtcdVersion;
  /**
   * The image with `etcd` and `etcdctl`, pinned to a version tag or a digest. Usually the image of the cluster's etcd,
   * which the node already has.
   *
   * @default - in a kubeadm cluster, that of its etcd; in a Deckhouse cluster, the same minor version from registry.k8s.io.
   * Required elsewhere, and with another `version` than the cluster's
   */
  readonly image?: string;
  /**
   * The image with the restore program, if `image` does not contain it: `etcdctl` for 3.4, `etcdutl` since 3.5.
   *
   * @default - `image`, whose `etcdctl` restores before 3.6
   */
  readonly restoreImage?: string;
  /**
   * The node with the snapshot. The Pod runs there without the scheduler. Required with `snapshotPath`.
   *
   * @default - with `offCluster`, any master
   */
  readonly nodeName?: string;
  /**
   * Absolute path of the snapshot on the node. It may belong to root with mode 600, and is not changed. With
   * `toolImage` it can also be a file that ends in `.tar.gz`, `.tgz` or `.gz`, such as Deckhouse's own archive, or a
   * folder that `EtcdBackup` has written (`etcd-20260801T060000Z`). With `encryption` it can be an `.age` file.
   *
   * @default - the snapshot comes from `offCluster`
   */
  readonly snapshotPath?: string;
  /**
   * The storage outside the cluster whose newest copy is restored, as in `EtcdBackup`. Requires `backupName` and
   * `toolImage`, and the Secret of the storage in the namespace of the Pod.
   *
   * @default - the snapshot comes from `snapshotPath`
   */
  readonly offCluster?: IOffClusterCopy;
  /**
   * The name of the `EtcdBackup` or `DeckhouseArchiveCopy` whose copies are in `offCluster`.
   *
   * @default - none
   */
  readonly backupName?: string;
  /**
   * Whose copy is restored: an owner from the Pod's log or from
   * `fetch-backup --list`.
   *
   * @default - the only owner with the name of the Pod's cluster; otherwise the Pod lists the owners and fails
   */
  readonly backupOwner?: string;
  /**
   * An image with `/bin/sh` and the BusyBox tools, pinned to a version tag or a digest. It checks and unpacks files
   * that are not plain snapshots.
   *
   * @default - none: only plain snapshots, and `.age` files with `encryption`
   */
  readonly toolImage?: string;
  /**
   * Decrypts the snapshot, as in `EtcdBackup`. `identitySecretName` must be a Secret in the namespace of the Pod.
   *
   * @default - the snapshot is not encrypted
   */
  readonly encryption?: AgeEncryption;
  /**
   * Whether the file is a copy of a member's `member/snap/db`, not a saved snapshot: it has no hash, and is restored
   * without a check. The size of such a copy is a multiple of 512; a saved snapshot is 32 bytes longer.
   *
   * @default false
   */
  readonly copiedDatabase?: boolean;
  /**
   * Name of the Pod.
   *
   * @default - the construct's id
   */
  readonly name?: string;
  /**
   * Namespace of the Pod. The Pod contains every Secret of the snapshot: anybody who can exec into it can read them.
   *
   * @default - the namespace of the chart, which is then required (KV4532)
   */
  readonly namespace?: string;
  /**
   * Disk space for the restored store, a quantity: at least twice the size of the snapshot, plus 128Mi for the log.
   * Fetching, decrypting and unpacking each need the size of the snapshot in addition.
   *
   * @default - 5Gi; 10Gi if the file is not a plain snapshot on the node. In a cluster whose etcd quota is above 2 GiB, more in proportion
   */
  readonly storeSize?: string;
  /**
   * Memory limit of the store, a quantity.
   *
   * @default 2Gi
   */
  readonly memoryLimit?: string;
  /**
   * Time after which the Pod is stopped and the store deleted, for example `4h`.
   *
   * @default 4h
   */
  readonly lifetime?: string;
  /**
   * Secrets in the Pod's namespace with which the images are pulled.
   *
   * @default - none: the node has the images
   */
  readonly imagePullSecrets?: readonly string[];
}

/** The props with the cluster's etcd filled in. */
export type FilledRestoreProps = EtcdRestorePodProps & EtcdSoftware;

/** The schema of the props. */
export const RESTORE_PROPS = object<FilledRestoreProps>(
  {
    version: required(VERSION),
    image: required(text(IMAGE_PATTERN)),
    restoreImage: optional(text(IMAGE_PATTERN)),
    nodeName: optional(text(SUBDOMAIN_PATTERN)),
    snapshotPath: optional(text(PLAIN_PATH_PATTERN)),
    offCluster: optional(OFF_CLUSTER_COPY),
    backupName: optional(text(CRON_JOB_NAME_PATTERN)),
    backupOwner: optional(
      text({ pattern: /^(?:unknown|[A-Za-z0-9][\w.-]*\/[a-z0-9-]+)$/, form: 'NAME/IDENTITY, or unknown' }),
    ),
    toolImage: optional(text(IMAGE_PATTERN)),
    encryption: optional(AGE_ENCRYPTION),
    copiedDatabase: optional(flag()),
    name: optional(text(SUBDOMAIN_PATTERN)),
    namespace: optional(text(LABEL_PATTERN)),
    storeSize: optional(text(SIZE_PATTERN)),
    memoryLimit: optional(text(SIZE_PATTERN)),
    lifetime: optional(text(SPAN_PATTERN)),
    imagePullSecrets: optional(list(text(SUBDOMAIN_PATTERN), { unique: true })),
  },
  [
    exactlyOneOf('snapshotPath', 'offCluster'),
    atMostOneOf('snapshotPath', 'backupName'),
    atMostOneOf('snapshotPath', 'backupOwner'),
  ],
);
