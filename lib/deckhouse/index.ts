// The distribution.
export { Cni } from './modules/cni';
export { Deckhouse } from './deckhouse';
export type { DeckhouseProps } from './deckhouse-props';
export type { DeckhouseClusterSettings } from './deckhouse-settings';
export { DeckhouseCluster } from './deckhouse-cluster';
export type { AddNodeGroupOptions } from './nodes/add-node-group';
export type { InstallOptions } from './dhctl/install-options';
export { DeckhouseRelease } from './release';
export type { TypedModule } from './release';
export { ExistingObjects } from './existing-objects';
export type { DhctlNodeGroup, DhctlProviderPlan, IDhctlInfrastructure } from './dhctl/dhctl-infrastructure';
export { DhctlCloud } from './dhctl/dhctl-cloud';
export type { DhctlCloudProps } from './dhctl/dhctl-cloud';
export type { DhctlCloudSettings, DhctlGroupSettings, DhctlYandexCloudSettings } from './dhctl/cloud-settings';
export { DhctlYandexCloud } from './dhctl/dhctl-yandex-cloud';
export type { DhctlYandexCloudProps, YandexArbiter, YandexMasters } from './dhctl/dhctl-yandex-cloud';

// Layer 2: intent with defaults.
export { DeckhouseArchiveCopy } from './archive-copy';
export type { DeckhouseArchiveCopyProps } from './archive-copy';
export type { AuditLogReader } from './audit/audit-log-reader';
export type { AuditLogOptions } from './audit/audit-options';
export { AuditPolicySecret } from './audit/audit-policy-secret';
export type { AuditPolicySecretProps } from './audit/audit-policy-secret';
export { CloudEphemeralNodeGroup, CloudPermanentNodeGroup } from './nodes/cloud-node-group';
export type { CloudEphemeralNodeGroupProps, IInstanceClass } from './nodes/cloud-node-group';
export { DhctlConfiguration } from './dhctl/dhctl-configuration';
export type { DhctlConfigurationProps } from './dhctl/dhctl-configuration';
export { MasterNodeGroup } from './nodes/master-node-group';
export type { MasterNodeGroupProps, MasterOptions } from './nodes/master-node-group';
export { ControlPlaneManager, GlobalSettings, ModuleSettings, NodeManager } from './modules/module-settings';
export type {
  ControlPlaneManagerProps,
  GlobalSettingsProps,
  ModuleSettingsOptions,
  NodeManagerProps,
} from './modules/module-settings';
export { CertManager, CniModule, DeckhouseSettings, UserAuthn } from './modules/platform-modules';
export type {
  CertManagerProps,
  CniModuleProps,
  DeckhouseSettingsProps,
  UserAuthnProps,
} from './modules/platform-modules';
export { TypedModuleConfig } from './modules/typed-module-config';
export type { ModuleDefinition, TypedModuleConfigProps } from './modules/typed-module-config';
export type { ModuleSchema } from './settings/module-schema';
export { NodeGroupBase } from './nodes/node-group-options';
export type { NodeGroupOptions } from './nodes/node-group-options';
export { NodeSshAccess } from './nodes/node-ssh-access';
export type { ISshAccess, NodeSshAccessProps } from './nodes/node-ssh-access';
export { SchedulerExtenders } from './modules/scheduler-extenders';
export type { SchedulerExtendersProps } from './modules/scheduler-extenders';
export { SchedulerProfile } from './modules/scheduler-profile';
export { StaticNode } from './nodes/static-node';
export type { StaticNodeProps } from './nodes/static-node';
export { CloudStaticNodeGroup, StaticNodeGroup } from './nodes/static-node-group';
export type { StaticNodeGroupProps } from './nodes/static-node-group';

// Module settings.
export type {
  CertManagerSettings,
  LetsencryptIssuer,
  RecursiveNameservers,
  SolverResources,
} from './settings/cert-manager';
export type { CniSettings, Ipv4OptionsGuard } from './settings/cni';
export type {
  CiliumEncryption,
  CiliumRequestBounds,
  CiliumResourcesManagement,
  CiliumStaticResources,
  CiliumVpa,
  CniCiliumSettings,
} from './settings/cni-cilium';
export type { CniFlannelSettings } from './settings/cni-flannel';
export type {
  DeckhouseLicense,
  DeckhouseModuleSettings,
  DeckhouseUpdate,
  UpdateBlockOnAlerts,
  UpdateNotification,
  UpdateWebhookAuth,
  UpdateWebhookUser,
} from './settings/deckhouse';
export type { DeckhouseRegistry, DeckhouseRegistryProxy, DeckhouseRegistrySource } from './settings/deckhouse-registry';
export type { RequestedResources } from './settings/patterns';
export type { ModuleToleration } from './settings/placement';
export type {
  ControlPlaneConfigurator,
  KubeconfigGeneratorEntry,
  LoginRate,
  LoginRateLimit,
  UserAuthnSettings,
} from './settings/user-authn';
export type {
  CustomPasswordRules,
  PasswordLockout,
  PasswordPolicy,
  PasswordRotation,
  StaticUsers2FA,
} from './settings/user-authn-passwords';
export type {
  ClusterNetworkSettings,
  ControlPlaneManagerSettings,
  ControlPlaneRequests,
  EncryptionAlgorithm,
  EtcdBackupSettings,
  EtcdDefragSettings,
  EtcdSettings,
} from './settings/control-plane-manager';
export type {
  AdmissionPlugin,
  ApiserverAuthentication,
  ApiserverAuthorization,
  ApiserverSettings,
  AuditLogOutput,
  ServiceAccountTokens,
} from './settings/control-plane-manager-apiserver';
export type {
  PublishApi,
  PublishedIngress,
  PublishedIngressGlobalHttps,
  PublishedIngressHttps,
  PublishedLoadBalancer,
} from './settings/control-plane-manager-publish';
export type {
  ApplicationsSettings,
  CertManagerHttps,
  CustomCertificateHttps,
  GatewayReference,
  GlobalModuleSettings,
  ModulePlacement,
  ModulesGatewayApi,
  ModulesHttps,
  ModulesIngress,
  ModulesProxy,
  ModulesResourcesRequests,
  ModulesSettings,
  NodeRequests,
} from './settings/global';
export type { NodeBundle, NodeManagerSettings } from './settings/node-manager';

// Layer 1: cluster objects and dhctl documents, one to one.
export { DhctlDocument } from './dhctl/dhctl-document';
export type { DhctlDocumentProps } from './dhctl/dhctl-document';
export { PlatformObject } from './resources/platform-object';
export type { PlatformObjectProps } from './resources/platform-object';
export {
  KubeSchedulerWebhookConfiguration,
  ModuleConfig,
  NodeGroup,
  NodeGroupConfiguration,
  SSHCredentials,
  StaticInstance,
  YandexInstanceClass,
} from './resources/cluster-objects';
export type {
  KubeSchedulerWebhookConfigurationProps,
  ModuleConfigProps,
  NodeGroupConfigurationProps,
  NodeGroupProps,
  SSHCredentialsProps,
  StaticInstanceProps,
  YandexInstanceClassProps,
} from './resources/cluster-objects';
export {
  ClusterAuthorizationRule,
  Group,
  IngressNginxController,
  LocalPathProvisioner,
  NodeUser,
  User,
} from './resources/access-and-traffic';
export type {
  ClusterAuthorizationRuleProps,
  GroupProps,
  IngressNginxControllerProps,
  LocalPathProvisionerProps,
  NodeUserProps,
  UserProps,
} from './resources/access-and-traffic';
export {
  CloudConfiguration,
  ClusterConfiguration,
  InitConfiguration,
  SSHConfig,
  SSHHost,
  StaticClusterConfiguration,
  YandexClusterConfiguration,
} from './resources/dhctl-documents';
export type {
  CloudConfigurationFields,
  CloudConfigurationProps,
  ClusterConfigurationProps,
  InitConfigurationProps,
  SSHConfigProps,
  SSHHostProps,
  StaticClusterConfigurationProps,
  YandexClusterConfigurationProps,
} from './resources/dhctl-documents';

// Their fields.
export type {
  AccessLevel,
  AdditionalRole,
  AuthorizationSubject,
  AuthorizedNamespaces,
  ClusterAuthorizationRuleSpec,
} from './kinds/cluster-authorization-rule';
export type {
  CloudProvider,
  ClusterCloud,
  ClusterConfigurationFields,
  ClusterProxy,
} from './kinds/dhctl/cluster-configuration';
export type { GroupMember, GroupSpec } from './kinds/group';
export type { IngressNginxControllerSpec } from './kinds/ingress-nginx-controller';
export type {
  IngressHostPort,
  IngressInlet,
  IngressLoadBalancer,
  IngressPassthroughHostPort,
  IngressPassthroughLoadBalancer,
  IngressProxyHostPort,
  IngressProxyLoadBalancer,
} from './kinds/ingress-nginx-inlets';
export type {
  IngressCertificateReference,
  IngressCustomErrors,
  IngressDefaultCertificate,
  IngressGeoIP2,
  IngressHsts,
  IngressRequestBounds,
  IngressResourcesRequests,
  IngressStaticRequests,
  IngressVpa,
  MaxmindMirror,
} from './kinds/ingress-nginx-options';
export type { InitConfigurationFields, InitDeckhouse } from './kinds/dhctl/init-configuration';
export type {
  SchedulerWebhook,
  SchedulerWebhookClientConfig,
  SchedulerWebhookService,
} from './kinds/kube-scheduler-webhook-configuration';
export type { LocalPathProvisionerSpec } from './kinds/local-path-provisioner';
export type { ModuleConfigSpec } from './kinds/module-config';
export type { NodeGroupConfigurationSpec } from './kinds/node-group-configuration';
export type {
  GpuExclusive,
  GpuMig,
  GpuTimeSlicing,
  MigCustomConfig,
  MigSlice,
  NodeGroupGpu,
} from './kinds/node-group-gpu';
export type {
  CloudInstancesOptions,
  InstanceClassKind,
  InstanceClassReference,
  LabelSelector,
  LabelSelectorRequirement,
  NodeGroupCloudInstances,
  NodeGroupStaticInstances,
  NodeTaint,
  NodeTemplate,
  NotHeldResources,
  StandbyHolder,
} from './kinds/node-group-instances';
export type {
  ContainerdOptions,
  LimitedSwap,
  MemorySwap,
  NodeGroupCri,
  NodeGroupKubelet,
  NotManagedCriOptions,
  ResourceReservation,
  StaticReservation,
  TopologyManager,
} from './kinds/node-group-node';
export type {
  AutomaticDisruptions,
  CommonNodeGroupSpec,
  DisruptionWindow,
  FencingWatchdog,
  NodeGroupChaos,
  NodeGroupDisruptions,
  NodeGroupFencing,
  NodeGroupOperatingSystem,
  NodeGroupSpec,
  NodeGroupTraits,
  NodeGroupUpdate,
  NodeType,
  RollingUpdateDisruptions,
  WeekDay,
} from './kinds/node-group-spec';
export type { NodeUserSpec } from './kinds/node-user';
export type { SSHAgentPrivateKey, SSHConfigFields, SSHHostFields } from './kinds/dhctl/ssh-config';
export type { SSHCredentialsSpec } from './kinds/ssh-credentials';
export type { StaticClusterConfigurationFields } from './kinds/dhctl/static-cluster-configuration';
export type { CredentialsReference, StaticInstanceSpec } from './kinds/static-instance';
export type { UserSpec } from './kinds/user';
export type {
  YandexClusterConfigurationFields,
  YandexDhcpOptions,
  YandexMasterNodeGroup,
  YandexNatInstance,
  YandexNatInstanceResources,
  YandexPermanentNodeGroup,
  YandexProvider,
} from './kinds/dhctl/yandex-cluster-configuration';
export type {
  YandexDiskType,
  YandexMachineClass,
  YandexMasterInstanceClass,
  YandexPermanentInstanceClass,
} from './kinds/dhctl/yandex-cluster-instance-class';
export type { YandexInstanceClassSpec, YandexNetworkType } from './kinds/yandex-instance-class';
export type { YandexDisk } from '../yandex/facts/disks';
export type { YandexCoreFraction } from '../yandex/facts/platforms';
export type { YandexZone } from '../yandex/facts/zones';
export type { KubernetesMinor, NewerKubernetesMinor } from './kubernetes-version';
