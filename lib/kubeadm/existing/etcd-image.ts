import type { EtcdSoftware } from '../../etcd/cluster-etcd';
import { etcdMinor, EtcdVersion } from '../../etcd/version';
import type { ClusterOptions } from '../../roles/cluster-options';
import { etcdOfBackup } from '../configuration/etcd-backup';
import type { ExistingKubeadmProps } from './props';

/** The etcd that the cluster runs. Its configuration may name another repository or tag than kubeadm's. */
export function existingEtcd(options: ClusterOptions, props: ExistingKubeadmProps): EtcdSoftware {
  const { imageRepository = props.imageRepository, imageTag } = props.localEtcd ?? {};
  const usual = etcdOfBackup(options, { kubernetesVersion: props.kubernetesVersion, imageRepository });
  if (imageTag === undefined) return usual;
  return {
    version: etcdMinor(imageTag) === undefined ? usual.version : EtcdVersion.of(imageTag),
    image: `${usual.image.slice(0, usual.image.lastIndexOf(':'))}:${imageTag}`,
  };
}
