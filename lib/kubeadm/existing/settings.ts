import type { ClusterOptions } from '../../roles/cluster-options';
import type { DistributionSettings } from '../../roles/distribution-settings';
import { backupSettings } from '../../roles/distribution-settings';
import { DNS_DOMAIN, REGISTRY, SERVICE_SUBNET } from '../configuration/cluster-configuration';
import type { ExistingKubeadmProps, KubeadmProcess } from './props';

/** The settings of `ExistingKubeadm`. */
export interface ExistingKubeadmSettings extends DistributionSettings {
  /** The Kubernetes version, for example `1.36.3`. */
  readonly kubernetesVersion: string;
  /** Its minor number: 36 for `1.36.3`. */
  readonly kubernetesMinor: number;
  /** Whether etcd runs outside the masters. */
  readonly externalEtcd: boolean;
  /** The registry with the images of the control plane. */
  readonly imageRepository: string;
  /** The flags that the program gives kube-apiserver, each with all its values. */
  readonly apiServerArgs: Readonly<Record<string, readonly string[]>>;
  /** The same for kube-controller-manager. */
  readonly controllerManagerArgs: Readonly<Record<string, readonly string[]>>;
  /** The same for kube-scheduler. */
  readonly schedulerArgs: Readonly<Record<string, readonly string[]>>;
  /** The same for etcd on the masters. */
  readonly etcdArgs: Readonly<Record<string, readonly string[]>>;
  /** The feature gates of kubeadm that the program sets. */
  readonly featureGates: Readonly<Record<string, boolean>>;
}

export function existingSettings(props: ExistingKubeadmProps, options: ClusterOptions): ExistingKubeadmSettings {
  const { kubernetesVersion, networking } = props;
  const apiServerArgs = flagsOf(props.apiServer);
  return {
    kubernetesVersion: kubernetesVersion.version,
    kubernetesMinor: kubernetesVersion.minor,
    auditPolicy: options.audit !== undefined || 'audit-policy-file' in apiServerArgs,
    encryptsSecrets: 'encryption-provider-config' in apiServerArgs,
    ...backupSettings(options),
    podSubnet: networking?.podSubnet,
    serviceSubnet: networking?.serviceSubnet ?? SERVICE_SUBNET,
    dnsDomain: networking?.dnsDomain ?? DNS_DOMAIN,
    externalEtcd: options.etcd?.external !== undefined,
    imageRepository: props.imageRepository ?? REGISTRY,
    apiServerArgs,
    controllerManagerArgs: flagsOf(props.controllerManager),
    schedulerArgs: flagsOf(props.scheduler),
    etcdArgs: flagsOf(props.localEtcd),
    featureGates: props.featureGates ?? {},
  };
}

function flagsOf({ extraArgs = {} }: KubeadmProcess = {}): Readonly<Record<string, readonly string[]>> {
  return Object.fromEntries(Object.entries(extraArgs).map(([name, values]) => [name, [values].flat()]));
}
