// What programs need. Authors of modules and strategies find more in kvorum/core, kvorum/roles and kvorum/topology.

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
  EndpointPlan,
  EndpointService,
  EtcdBackupOptions,
  EtcdOptions,
  ExistingHost,
  ExistingHostsProps,
  ExistingWorker,
  HostGroup,
  ExtenderService,
  HostMachine,
  HostParts,
  HostPlan,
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
  ClusterLogin,
  ClusterStep,
  ContainerdRuntime,
  ContainerdSettings,
  Host,
  HostLogin,
  HostRole,
  Replicas,
  SshAccess,
  StepCondition,
  StepFile,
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

// Names of former releases.
export { findingKind } from './former/finding-kind';
export type { IAuditPolicy } from './former/audit-policy';
export type { FindingKind } from './former/finding-kind';
export type { ClusterSite, HostMachineConfig } from './roles/former-roles';
