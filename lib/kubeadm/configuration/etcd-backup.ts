import type { Construct } from 'constructs';

import { PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import { EtcdBackup } from '../../etcd/backup/backup';
import type { EtcdSoftware } from '../../etcd/cluster-etcd';
import { newestImageTag } from '../../etcd/of-kubernetes';
import { EtcdVersion } from '../../etcd/version';
import type { ClusterOptions } from '../../roles/cluster-options';
import { CERTIFICATES } from '../../runbooks/certificates-folder';
import type { KubeadmProps } from '../props/kubeadm-props';

/** The ID of the cluster's backup, and the default name of its CronJob. */
export const BACKUP_ID = 'etcd-backup';
const BACKUP_FOLDER = '/var/backups/etcd';

/** Adds the backup of the cluster's etcd, if the cluster has one. */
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
  if (backup === undefined || toolImage === undefined) return undefined;
  const common = {
    ...etcdOfBackup({ etcd }, { kubernetesVersion, imageRepository }),
    toolImage,
    hostPath: BACKUP_FOLDER,
  };
  if (external !== undefined) return new EtcdBackup(chart, BACKUP_ID, { ...common, external, ...backup });
  const folder = `${certificatesDir}/etcd`;
  // `EtcdBackup` rejects other paths. The default may be a link to the folder.
  const pkiPath = PLAIN_PATH_PATTERN.pattern.test(folder) ? folder : `${CERTIFICATES}/etcd`;
  return new EtcdBackup(chart, BACKUP_ID, { ...common, pkiPath, ...backup });
}

/** The etcd that reads the cluster's snapshots. For an external etcd, it has the same minor version if that is known. */
export function etcdOfBackup(
  { etcd }: ClusterOptions,
  { kubernetesVersion, imageRepository }: Pick<KubeadmProps, 'kubernetesVersion' | 'imageRepository'>,
): EtcdSoftware {
  const image = kubernetesVersion.images(imageRepository).find((one) => one.includes('/etcd:')) ?? '';
  const external = etcd?.external?.version;
  const tag = external?.compare(kubernetesVersion.etcd) ? newestImageTag(external) : undefined;
  return tag === undefined
    ? { version: kubernetesVersion.etcd, image }
    : { version: EtcdVersion.of(tag), image: `${image.slice(0, image.lastIndexOf(':'))}:${tag}` };
}

/** The images of `etcd.backup`, except the tool image. */
export function backupImages({ etcd }: ClusterOptions, props: KubeadmProps): readonly string[] {
  if (etcd?.backup === undefined) return [];
  const { offCluster, encryption, restoreImage } = etcd.backup;
  const { image } = etcdOfBackup({ etcd }, props);
  return [image, offCluster?._access?.image, encryption?._image, restoreImage].filter((one) => one !== undefined);
}
