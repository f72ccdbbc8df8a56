import * as exported from 'kvorum/roles';
export type { ClusterContext, ClusterDescription, ClusterOption, ClusterOptions, EtcdBackupOptions, EtcdOptions, ExistingHosts, ExistingHost, ExistingHostsProps, ExistingWorker, HostGroup, KubeadmHostGroup, ConfiguredHost, DistributionPlan, EndpointPlan, EndpointService, HostMachine, HostParts, HostPlan, MachineInput, MachinePlan, PlannedHost, VirtualIpPlan, ClusterChoice, DistributionInput, IApiEndpoint, IDistribution, IInfrastructure, ExtenderService, SchedulerExtender } from 'kvorum/roles';

console.log(["ExistingHosts"].filter((name) => !(name in exported)));
