export { Kubeadm } from './kubeadm';
export type {
  ApiServerFile,
  AuditLogRetention,
  EtcdClientSecrets,
  KubeadmExtraArgs,
  KubeadmHardening,
  KubeadmProps,
  NodeFailure,
} from './props/kubeadm-props';
export type { AuditLogSettings, KubeadmSettings } from './configuration/kubeadm-settings';
export type { ExistingKubeadmSettings } from './existing/settings';
export type { CoreDnsOptions } from './props/core-dns';
export type { KubeProxyOptions } from './props/kube-proxy';
export type { OidcOptions } from './props/oidc';
export type { HostCheck } from './props/host-check-names';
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
export { ClusterNetwork } from './props/network/cluster-network';
export type { ClusterNetworkOptions, NoClusterNetworkOptions } from './props/network/cluster-network';
export type { FlannelOptions } from './props/network/flannel';
export { KubeSchedulerConfiguration } from './configuration/kube-scheduler-configuration';
export type {
  ComponentArgument,
  ComponentVolume,
  KubeadmSchedulerExtender,
  KubeSchedulerConfigurationProps,
  ManagedResource,
} from './configuration/kube-scheduler-configuration';
export type { KubeadmFeatureGate } from './facts/kubernetes-facts';
export { KubernetesVersion } from './facts/kubernetes-version';
export { ClusterSecrets } from './props/secrets/cluster-secrets';
export type { CertificateAuthority, ServiceAccountKeys } from './props/secrets/cluster-secrets';
export { ContainerRuntime } from './props/runtime/container-runtime';
export type {
  ContainerdOptions,
  ContainerdReleaseOptions,
  ContainerRuntimeOptions,
  CrioOptions,
  HttpProxy,
  RegistryLogin,
  RegistryMirror,
  RuntimeProxy,
  RuntimeTools,
} from './props/runtime/runtime-options';
export { KubernetesPrograms } from './props/kubernetes-programs';
export type {
  KubernetesDownloadProps,
  KubernetesProgramHashes,
  KubernetesReleaseOptions,
  KubernetesSysextProps,
} from './props/kubernetes-programs';
