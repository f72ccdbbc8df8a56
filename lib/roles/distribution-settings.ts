import type { ClusterOptions } from './cluster-options';

/** The settings that `Kubeadm`, `ExistingKubeadm` and `Deckhouse` all have. */
export interface DistributionSettings {
  /** The Kubernetes version: `1.36.3` with kubeadm, `1.33` with Deckhouse. Undefined if the program does not decide it. */
  readonly kubernetesVersion: string | undefined;
  /** The minor number of that version, for comparisons: 36 for `1.36.3`. */
  readonly kubernetesMinor: number | undefined;
  /** Whether the API servers have an audit policy. Deckhouse's built-in rules do not count. */
  readonly auditPolicy: boolean;
  /** Whether the API servers are configured to encrypt Secrets in etcd. */
  readonly encryptsSecrets: boolean;
  /** Whether the cluster has scheduled etcd backups. A separate `EtcdBackup` does not count. */
  readonly etcdBackup: boolean;
  /** Whether `etcd.backup.offCluster` copies them to other storage. */
  readonly offClusterBackup: boolean;
  /** The Pod network, for example `10.244.0.0/16`. Undefined if the program does not decide it. */
  readonly podSubnet: string | undefined;
  /** The Service network. Undefined if the program does not decide it. */
  readonly serviceSubnet: string | undefined;
  /** The cluster's DNS domain. Undefined if the program does not decide it. */
  readonly dnsDomain: string | undefined;
}

/** What the options of a cluster say about its backups. */
export function backupSettings({
  etcd,
}: ClusterOptions): Pick<DistributionSettings, 'etcdBackup' | 'offClusterBackup'> {
  return { etcdBackup: etcd?.backup !== undefined, offClusterBackup: etcd?.backup?.offCluster !== undefined };
}
