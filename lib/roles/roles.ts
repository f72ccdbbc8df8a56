import type { FindingDetails } from '../core/errors/error';
import type { RunbookFile } from '../runbooks/file';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import type { ClusterContext } from './cluster-context';
import type { ClusterDescription } from './cluster-description';
import type { ClusterOption, ClusterOptions } from './cluster-options';
import type { MachineChanges } from './machine-changes';
import type { DistributionPlan, EndpointPlan, HostPlan, MachineInput, MachinePlan } from './plans';

/**
 * The three strategies of a cluster.
 *
 * Each is an object that implements an interface: an infrastructure, an endpoint, a distribution. The data flows one
 * way, and the cluster passes it on:
 *
 * 1. `bindHosts`: the infrastructure returns the hosts.
 * 2. `bindEndpoint`: the endpoint returns the address of the API.
 * 3. `bindDistribution`: the distribution creates objects and files.
 * 4. The cluster creates one machine config per host from the parts of all three, in this order.
 * 5. `bindMachines`: the infrastructure creates machines from hosts and configs.
 *
 * A strategy belongs to one cluster, and each method is called once. It creates constructs in what the context owns.
 */
export interface ClusterChoice extends ClusterOptions {
  /** The distribution. */
  readonly distribution: IDistribution;
  /** The infrastructure; undefined if none was set. */
  readonly infrastructure: IInfrastructure | undefined;
  /** The endpoint; undefined if the distribution provides its own. */
  readonly endpoint: IApiEndpoint | undefined;
}

/** Where the machines come from. */
export interface IInfrastructure {
  /** Display name, also used in errors, for example `existing hosts`. */
  readonly name: string;
  /**
   * Whether it creates and starts the machines. If so, scripts wait for them to boot, and the script that sets up the
   * hosts is `hosts/apply.sh` instead of `apply.sh`.
   *
   * @default true
   */
  readonly createsMachines?: boolean;
  /**
   * The reasons why it cannot work with the other strategies and options of a cluster; without this method it works
   * with all. Called before anything is created.
   *
   * @param choice All strategies and options of the cluster.
   */
  conflicts?(choice: ClusterChoice): readonly FindingDetails[];
  /** Step 1: the hosts. Throws if they do not match the number of masters. */
  bindHosts(context: ClusterContext): HostPlan;
  /** Step 5: creates machines from hosts and machine configs. */
  bindMachines(context: ClusterContext, input: MachineInput): MachinePlan;
  /**
   * What the lock records about it. Called during a synth, after every object is rendered. Without this method, only
   * the output is compared.
   */
  describe?(context: ClusterContext): ClusterDescription;
  /**
   * The changes of its machines that need a runbook. Called if the lock has the cluster.
   *
   * @internal
   */
  _machineChanges?(context: ClusterContext): MachineChanges;
  /**
   * Markdown lines for the first-boot guide: how to start and monitor its machines.
   *
   * @internal
   */
  _bootNotes?(context: ClusterContext): readonly string[];
}

/** The address of the API, and the load balancer behind it. */
export interface IApiEndpoint {
  /** Display name, also used in errors, for example `keepalived`. */
  readonly name: string;
  /** Same as `conflicts` of the infrastructure. */
  conflicts?(choice: ClusterChoice): readonly FindingDetails[];
  /** Step 2. */
  bindEndpoint(context: ClusterContext, hosts: HostPlan, infrastructure: IInfrastructure | undefined): EndpointPlan;
  /** Same as `describe` of the infrastructure. */
  describe?(context: ClusterContext): ClusterDescription;
}

/** The input of a distribution. */
export interface DistributionInput extends ClusterOptions {
  /** Step 1. */
  readonly hosts: HostPlan;
  /** Step 2; undefined if the cluster has no endpoint of its own. */
  readonly endpoint: EndpointPlan | undefined;
  /** The infrastructure. A distribution whose installer creates machines gets the installer's settings from it. */
  readonly infrastructure: IInfrastructure | undefined;
}

/** The Kubernetes distribution of a cluster, and how it is set up. */
export interface IDistribution {
  /** Display name, also used in errors, for example `Deckhouse`. */
  readonly name: string;
  /** The cluster options that the distribution supports. Any other option that the program sets is rejected. */
  readonly serves: readonly ClusterOption[];
  /**
   * The host names that it accepts: DNS-1123 labels, or also subdomains with dots.
   *
   * @default 'label'
   */
  readonly hostNames?: 'label' | 'subdomain';
  /**
   * Whether it has node groups, and supports options for all hosts of a group.
   *
   * @default false
   */
  readonly hostGroups?: boolean;
  /**
   * The path of the cluster's CA certificate on every host, from the first boot on. Load balancers on the hosts verify
   * the API servers with it.
   *
   * @default - the hosts have none
   */
  readonly caFile?: string;
  /** Same as `conflicts` of the infrastructure. */
  conflicts?(choice: ClusterChoice): readonly FindingDetails[];
  /** Step 3: creates the objects and the installer's files, and returns parts for the machine configs. */
  bindDistribution(context: ClusterContext, input: DistributionInput): DistributionPlan;
  /** Same as `describe` of the infrastructure. */
  describe?(context: ClusterContext, input: DistributionInput): ClusterDescription;
  /**
   * The runbooks for the running cluster. Called after step 5, unless the program turns them off. Without this method
   * there are none. Until a change is accepted, they describe the cluster as it is deployed (`context.deployed`).
   */
  operations?(context: ClusterContext, input: DistributionInput): readonly RunbookFile[];
  /**
   * The runbooks that take the cluster from the deployed state to the state in the program. Called if the lock has the
   * cluster. Without this method, people apply such changes by hand.
   */
  changePlans?(context: ClusterContext, input: DistributionInput): readonly (Plan | Refusal)[];
}
