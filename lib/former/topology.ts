// kvorum/topology, plus the names that programs for earlier releases import from it. The roles are the deprecated ones.
export * from '../topology';
export type { IAuditPolicy } from './audit-policy';
export type {
  ClusterSite,
  DistributionInput,
  DistributionPlan,
  EndpointPlan,
  HostMachineConfig,
  HostOfText,
  HostPlan,
  IApiEndpoint,
  IDistribution,
  IInfrastructure,
  MachinePlan,
} from '../roles/former-roles';
export {
  /** @deprecated Import it from `kvorum`. */
  ExistingHosts,
} from '../roles/existing-hosts';
export type {
  /** @deprecated Import it from `kvorum`. */
  ExistingHost,
  /** @deprecated Import it from `kvorum`. */
  ExistingHostsProps,
  /** @deprecated Import it from `kvorum`. */
  ExistingWorker,
} from '../roles/existing-hosts-props';
export type {
  /** @deprecated Import it from `kvorum`. */
  EtcdBackupOptions,
  /** @deprecated Import it from `kvorum`. */
  EtcdOptions,
} from '../roles/cluster-options';
export type {
  /** @deprecated Import it from `kvorum`. */
  ExtenderService,
  /** @deprecated Import it from `kvorum`. */
  SchedulerExtender,
} from '../roles/scheduler-extender';
