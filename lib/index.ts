// What programs need. Authors of strategies find more in kvorum/roles.

// The program and its output.
export { ClusterApp, Drift, OutputFiles, SopsEncryption } from './app';
export type { ClusterAppProps, OutputFolder, OutputKind, RenderedFile, SopsEncryptionProps, WantedDrift } from './app';

// The cluster.
export { MultiMasterCluster } from './cluster';
export type { MultiMasterClusterProps } from './cluster';
export type { AddNodeGroupOptions, DeckhouseCluster, NodeGroupBase } from './deckhouse';
export { ExistingHosts } from './roles';
export type {
  ClusterContext,
  ClusterDescription,
  ConfiguredHost,
  DistributionInput,
  DistributionPlan,
  DistributionSettings,
  EndpointPlan,
  EndpointService,
  EtcdBackupOptions,
  EtcdOptions,
  ExistingHost,
  ExistingHostsProps,
  ExistingHostsSettings,
  ExistingWorker,
  HostGroup,
  ExtenderService,
  HostMachine,
  HostParts,
  HostPlan,
  HostSettings,
  IApiEndpoint,
  IDistribution,
  IInfrastructure,
  KubeadmHostGroup,
  MachineInput,
  MachinePlan,
  PlannedHost,
  VirtualIpPlan,
  SchedulerExtender,
} from './roles';
export { HostAddress } from './topology';
export type {
  AddressHolder,
  ApiRoute,
  ClusterLogin,
  ClusterStep,
  ContainerdRuntime,
  ContainerdSettings,
  EtcdMemberPlace,
  Host,
  HostAddressState,
  HostLogin,
  HostRole,
  HostTaint,
  NodeOptions,
  Replicas,
  SshAccess,
  StepCondition,
  StepDelivery,
  StepFile,
  StepPlace,
  StepWord,
} from './topology';

// Files and secrets.
export { FileContent, OutputFile, SecretValue, SSH_KEY_PLACEHOLDER } from './core';
export type { OutputFileProps, SecretStep } from './core';

// Findings and errors.
export { findingType, Findings, KvorumError } from './core';
export type { Finding, FindingCheck, FindingDetails, FindingType, FindingLevel } from './core';

// Values.
export { Cidr, CronSchedule, DnsName, Duration, Ipv4, Quantity } from './core';
export type { FieldChange } from './core';
