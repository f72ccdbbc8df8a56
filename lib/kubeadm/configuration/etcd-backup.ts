import type { Construct } from 'constructs';

import { PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import { EtcdBackup } from '../../etcd/backup/backup';
import type { ClusterOptions } from '../../roles/cluster-options';
import { CERTIFICATES } from '../../runbooks/certificates-folder';
import type { KubeadmProps } from '../props/kubeadm-props';

/** The ID of the cluster's backup, and the default name of its CronJob. */
export const BACKUP_ID = 'etcd-backup';
const BACKUP_FOLDER = '/var/backups/etcd';

/** Adds the backup of the etcd on the masters, if the cluster has one. */
export function addEtcdBackup(
  chart: Construct,
  { etcd }: ClusterOptions,
  {
    toolImage,
    kubernetesVersion,
    imageRepository,
  }: Pick<KubeadmProps, 'toolImage' | 'kubernetesVersion' | 'imageRepository'>,
  certificatesDir = CERTIFICATES,
): EtcdBackup | undefined {
  const { backup, external } = etcd ?? {};
  if (backup === undefined || external !== undefined || toolImage === undefined) return undefined;
  const image = kubernetesVersion.images(imageRepository).find((one) => one.includes('/etcd:')) ?? '';
  const version = kubernetesVersion.etcd;
  const folder = `${certificatesDir}/etcd`;
  // `EtcdBackup` rejects other paths. The default may be a link to the folder.
  const pkiPath = PLAIN_PATH_PATTERN.pattern.test(folder) ? folder : `${CERTIFICATES}/etcd`;
  return new EtcdBackup(chart, BACKUP_ID, { version, image, toolImage, hostPath: BACKUP_FOLDER, pkiPath, ...backup });
}

/** The images that the options of `etcd.backup` name. */
export function backupImages({ etcd }: ClusterOptions): readonly string[] {
  const { offCluster, encryption, restoreImage } = etcd?.backup ?? {};
  return [offCluster?._access?.image, encryption?._image, restoreImage].filter((image) => image !== undefined);
}
