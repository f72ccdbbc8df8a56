import * as exported from 'kvorum/roles';
export type { ClusterContext, ClusterDescription, ClusterOption, ClusterOptions, EtcdBackupOptions, EtcdOptions, ExistingHosts, ExistingHost, ExistingHostsProps, ExistingWorker, HostGroup, ConfiguredHost, DistributionPlan, EndpointPlan, HostMachine, HostParts, HostPlan, MachineInput, MachinePlan, PlannedHost, ClusterChoice, DistributionInput, IApiEndpoint, IDistribution, IInfrastructure, ExtenderService, SchedulerExtender } from 'kvorum/roles';

console.log(["ExistingHosts"].filter((name) => !(name in exported)));
