import type { Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { HostRole, SshAccess } from '../topology/host';
import type { Replicas } from '../topology/quorum';
import type { ClusterOptions } from './cluster-options';

// The deprecated cluster roles, in which machine configs are not built from parts. Strategies that implement them keep
// working, because former-strategies.ts adapts them.

/**
 * The cluster as its strategies see it.
 *
 * @deprecated Use `ClusterContext`.
 */
export interface ClusterSite {
  /** The cluster's own chart, for objects without secrets. */
  readonly chart: Chart;
  /** The cluster's name: the id of its chart. */
  readonly name: string;
  /**
   * The folder of the cluster's output files. It is the path of the cluster in the app: its name, unless it is nested
   * in another construct.
   */
  readonly folder: string;
  /** Number of masters, as in the props. */
  readonly replicas: Replicas;
  /** Number of masters. */
  readonly masters: number;
  /** Whether a small third node runs the third etcd member. */
  readonly arbiter: boolean;
  /** The second chart of the cluster, for objects with secrets. It is created at the first call. */
  secretsChart(): Chart;
}

/**
 * A host whose address is a string.
 *
 * @deprecated Use `Host` of `kvorum/topology`.
 */
export interface HostOfText {
  /** Its host name, a DNS-1123 label. */
  readonly name: string;
  /** Its role in the cluster. */
  readonly role: HostRole;
  /**
   * Its IPv4 address in the cluster network.
   *
   * @default - known only once the machine is created
   */
  readonly address?: string;
  /**
   * The failure domain of the host.
   *
   * @default - not known
   */
  readonly zone?: string;
  /**
   * The node group that it belongs to.
   *
   * @default - `master` for masters, `arbiter` for the arbiter, `worker` for workers
   */
  readonly group?: string;
  /**
   * Whether it is already a node of the cluster.
   *
   * @default - not specified
   */
  readonly bootstrapped?: boolean;
}

/**
 * Step 1: the hosts of the cluster.
 *
 * @deprecated Use `HostPlan` of `kvorum/roles`.
 */
export interface HostPlan {
  /** All hosts that are known by name. */
  readonly hosts: readonly HostOfText[];
  /**
   * How they are reached.
   *
   * @default - not over SSH
   */
  readonly ssh?: SshAccess;
}

/**
 * A machine config that belongs to a host.
 *
 * @deprecated Return `HostParts`, from which the cluster builds the config.
 */
export interface HostMachineConfig {
  /** The host. */
  readonly host: HostOfText;
  /** The construct with the config. */
  readonly config: IConstruct;
}

/**
 * Step 2: the name and address by which the API is reached.
 *
 * @deprecated Use `EndpointPlan` of `kvorum/roles`.
 */
export interface EndpointPlan {
  /** Name or address. */
  readonly host: string;
  /** TCP port. */
  readonly port: number;
  /** Names and addresses that the API server's certificate must contain. */
  readonly certSans: readonly string[];
  /** What each host must run for it. */
  readonly machineConfigs: readonly HostMachineConfig[];
}

/**
 * The input of a distribution.
 *
 * @deprecated Use `DistributionInput` of `kvorum/roles`.
 */
export interface DistributionInput extends ClusterOptions {
  /** Step 1. */
  readonly hosts: HostPlan;
  /** Step 2; undefined when the cluster has no endpoint of its own. */
  readonly endpoint: EndpointPlan | undefined;
  /** The infrastructure. */
  readonly infrastructure: IInfrastructure | undefined;
}

/**
 * Step 3: the result of the distribution.
 *
 * @deprecated Use `DistributionPlan` of `kvorum/roles`.
 */
export interface DistributionPlan {
  /** What each host runs. Empty if the distribution prepares its hosts itself. */
  readonly machineConfigs: readonly HostMachineConfig[];
  /** The construct that represents the cluster as a whole: `cluster.node.defaultChild`. */
  readonly defaultChild: IConstruct | undefined;
}

/**
 * The input of the last step, machines.
 *
 * @deprecated Use `MachineInput` of `kvorum/roles`.
 */
export interface MachinePlan {
  /** Step 1. */
  readonly hosts: HostPlan;
  /** Step 2; undefined when the cluster has no endpoint of its own. */
  readonly endpoint: EndpointPlan | undefined;
  /** Step 3. */
  readonly distribution: DistributionPlan;
}

/**
 * Where the machines come from.
 *
 * @deprecated Use `IInfrastructure` of `kvorum/roles`.
 */
export interface IInfrastructure {
  /** Its display name, also used in errors. */
  readonly name: string;
  /** Step 1: the hosts. */
  bindHosts(site: ClusterSite): HostPlan;
  /** The last step: turns hosts and machine configs into machines. */
  bindMachines(site: ClusterSite, plan: MachinePlan): void;
}

/**
 * The address at which the API is reached.
 *
 * @deprecated Use `IApiEndpoint` of `kvorum/roles`.
 */
export interface IApiEndpoint {
  /** Its display name, also used in errors. */
  readonly name: string;
  /** Step 2. */
  bindEndpoint(site: ClusterSite, hosts: HostPlan, infrastructure: IInfrastructure | undefined): EndpointPlan;
}

/**
 * Which Kubernetes runs on the machines.
 *
 * @deprecated Use `IDistribution` of `kvorum/roles`.
 */
export interface IDistribution {
  /** Its display name, also used in errors. */
  readonly name: string;
  /** Step 3: creates the objects, the installer's files and the machine configs. */
  bindDistribution(site: ClusterSite, input: DistributionInput): DistributionPlan;
}
