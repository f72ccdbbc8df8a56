export { Kubeadm } from './kubeadm';
export type {
  ApiServerFile,
  AuditLogRetention,
  EtcdClientSecrets,
  KubeadmExtraArgs,
  KubeadmProps,
  NodeFailure,
} from './kubeadm-props';
export { ExistingKubeadm } from './existing/existing-kubeadm';
export type {
  ExistingKubeadmProps,
  KubeadmApiServer,
  KubeadmComponent,
  KubeadmDns,
  KubeadmImage,
  KubeadmLocalEtcd,
  KubeadmNetworking,
  KubeadmProcess,
  KubeadmProxy,
  KubeadmVolume,
} from './existing/props';
export { ClusterNetwork } from './cluster-network';
export type { ClusterNetworkOptions, NoClusterNetworkOptions } from './cluster-network';
export type { FlannelOptions } from './flannel';
export { KubeSchedulerConfiguration } from './kube-scheduler-configuration';
export type {
  ComponentArgument,
  ComponentVolume,
  KubeadmSchedulerExtender,
  KubeSchedulerConfigurationProps,
  ManagedResource,
} from './kube-scheduler-configuration';
export type { KubeadmFeatureGate } from './kubernetes-facts';
export { KubernetesVersion } from './kubernetes-version';
export { ClusterSecrets } from './secrets/cluster-secrets';
export type { CertificateAuthority, ServiceAccountKeys } from './secrets/cluster-secrets';
export { ContainerRuntime } from './container-runtime';
export type {
  ContainerdOptions,
  ContainerdReleaseOptions,
  ContainerRuntimeOptions,
  CrioOptions,
  RegistryLogin,
  RegistryMirror,
  RuntimeProxy,
  RuntimeTools,
} from './runtime-options';
export { KubernetesPrograms } from './kubernetes-programs';
export type {
  KubernetesDownloadProps,
  KubernetesProgramHashes,
  KubernetesReleaseOptions,
  KubernetesSysextProps,
} from './kubernetes-programs';
