export type { ClusterContext } from './cluster-context';
export type { ClusterDescription } from './cluster-description';
export type { ClusterOption, ClusterOptions, EtcdBackupOptions, EtcdOptions } from './cluster-options';
export { ExistingHosts } from './existing-hosts';
export type { ExistingHost, ExistingHostsProps, ExistingWorker } from './existing-hosts-props';
export type { HostGroup, KubeadmHostGroup } from './host-group';
export type {
  ConfiguredHost,
  DistributionPlan,
  EndpointPlan,
  EndpointService,
  HostMachine,
  HostParts,
  HostPlan,
  MachineInput,
  MachinePlan,
  PlannedHost,
  VirtualIpPlan,
} from './plans';
export type { ClusterChoice, DistributionInput, IApiEndpoint, IDistribution, IInfrastructure } from './roles';
export type { ExtenderService, SchedulerExtender } from './scheduler-extender';
export type { DistributionSettings } from './distribution-settings';
export type { ExistingHostsSettings, HostSettings } from './existing-hosts-settings';
