export { Kubeadm } from './kubeadm';
export type {
  ApiServerFile,
  AuditLogRetention,
  EtcdClientSecrets,
  KubeadmExtraArgs,
  KubeadmHardening,
  KubeadmProps,
  NodeFailure,
} from './kubeadm-props';
export type { OidcOptions } from './configuration/oidc';
export type { HostCheck } from './host-checks/check-names';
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
export type { KubeadmNodeRegistration, KubeadmNodeRegistrations } from './runbooks/node-registration';
export { ClusterNetwork } from './network/cluster-network';
export type { ClusterNetworkOptions, NoClusterNetworkOptions } from './network/cluster-network';
export type { FlannelOptions } from './network/flannel';
export { KubeSchedulerConfiguration } from './configuration/kube-scheduler-configuration';
export type {
  ComponentArgument,
  ComponentVolume,
  KubeadmSchedulerExtender,
  KubeSchedulerConfigurationProps,
  ManagedResource,
} from './configuration/kube-scheduler-configuration';
export type { KubeadmFeatureGate } from './kubernetes/kubernetes-facts';
export { KubernetesVersion } from './kubernetes/kubernetes-version';
export { ClusterSecrets } from './secrets/cluster-secrets';
export type { CertificateAuthority, ServiceAccountKeys } from './secrets/cluster-secrets';
export { ContainerRuntime } from './runtime/container-runtime';
export type {
  ContainerdOptions,
  ContainerdReleaseOptions,
  ContainerRuntimeOptions,
  CrioOptions,
  RegistryLogin,
  RegistryMirror,
  RuntimeProxy,
  RuntimeTools,
} from './runtime/runtime-options';
export { KubernetesPrograms } from './kubernetes/kubernetes-programs';
export type {
  KubernetesDownloadProps,
  KubernetesProgramHashes,
  KubernetesReleaseOptions,
  KubernetesSysextProps,
} from './kubernetes/kubernetes-programs';
