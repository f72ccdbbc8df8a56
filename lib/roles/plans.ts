import type { IConstruct } from 'constructs';

import type { AuditPolicy } from '../audit/policy';
import type { SecretValue } from '../core/secrets/secret-value';
import type { IMachinePart } from '../machine/config/machine';
import type { MachineConfig } from '../machine/config/machine-config';
import type { MachineOs } from '../machine/config/machine-os';
import type { MachinePlatform } from '../machine/config/platform';
import type { ClusterStep } from '../topology/cluster-step';
import type { Host, SshAccess } from '../topology/host';
import type { HostGroup } from './host-group';

/** The machine of a host, as far as its infrastructure defines it. */
export interface HostMachine {
  /**
   * The operating system.
   *
   * @default - unknown: only works with distributions that write no machine configs
   */
  readonly os?: MachineOs;
  /**
   * The platform that passes the config to the machine. Each platform limits its size.
   *
   * @default - no limit
   */
  readonly platform?: MachinePlatform;
  /**
   * The URL from which the machine downloads its config, for platforms with a low size limit.
   *
   * @default - the machine gets the config directly
   */
  readonly pointer?: string;
  /**
   * Parts from the infrastructure: network, disks, users.
   *
   * @default - none
   */
  readonly parts?: readonly IMachinePart[];
}

/** A host as its infrastructure returns it. */
export interface PlannedHost extends Host {
  /**
   * The machine. Distributions that prepare their hosts themselves, such as Deckhouse, do not use it.
   *
   * @default - unknown
   */
  readonly machine?: HostMachine;
}

/** Parts for the machine config of a host. */
export interface HostParts {
  /** Name of the host. */
  readonly host: string;
  /** The parts, in order. */
  readonly parts: readonly IMachinePart[];
}

/** Step 1: the hosts of the cluster. */
export interface HostPlan {
  /** All hosts that are known by name. Empty if a cloud names its machines itself. */
  readonly hosts: readonly PlannedHost[];
  /**
   * SSH access to the hosts.
   *
   * @default - hosts are prepared by hand. Deckhouse then writes no StaticInstances, which would join them to the
   * cluster
   */
  readonly ssh?: SshAccess;
  /**
   * SSH access of the installer to the first master.
   *
   * @default - same as `ssh`
   */
  readonly installerSsh?: SshAccess;
  /**
   * Options for all hosts of a group, by the name of the group. Only for distributions that support it
   * (`IDistribution.hostGroups`).
   *
   * @default - nothing
   */
  readonly groups?: Readonly<Record<string, HostGroup>>;
  /**
   * Steps that come before all others.
   *
   * @default - nothing
   */
  readonly steps?: readonly ClusterStep[];
  /**
   * The script that replaces machines in a cloud, as a path in the cluster's folder.
   *
   * @internal
   */
  readonly _machineScript?: string;
}

/** An address that moves between hosts, in front of the API servers. */
export interface VirtualIpPlan {
  /** The IPv4 address. */
  readonly address: string;
  /** The TCP port of the API at that address. */
  readonly port: number;
  /** The names of the cluster's hosts that can hold it. Empty if servers outside the cluster hold it. */
  readonly hosts: readonly string[];
  /**
   * The network interface on those hosts.
   *
   * @default - the interface that has the host's own address
   */
  readonly interface?: string;
}

/** haproxy or keepalived from `kvorum/balancer`, for which the library has its own checks and repairs. */
export interface BuiltInBalancer {
  readonly program: 'haproxy' | 'keepalived';
  /** Where the binary comes from. */
  readonly source: 'image' | 'packages' | 'bakery' | 'container';
  /** The text of its configuration file. */
  readonly configuration: string;
}

/** Something that a host runs for the endpoint, such as a load balancer. The endpoint's parts install it. */
export interface EndpointService {
  /** Name of the host. */
  readonly host: string;
  /**
   * Its systemd unit, for example `haproxy.service`.
   *
   * @default - none, as for a static Pod
   */
  readonly unit?: string;
  /** The absolute paths of its configuration files. Runbooks deliver them again when the masters change. */
  readonly files: readonly string[];
  /**
   * Whether it can take the virtual IP. A new master then gets it only after the other masters know that master.
   *
   * @default false
   */
  readonly holdsVirtualIp?: boolean;
  /**
   * The absolute paths of the CA files with which it verifies the API servers.
   *
   * @default - none
   */
  readonly caFiles?: readonly string[];
  /**
   * Its container image, for the cluster's list of images.
   *
   * @default - none
   */
  readonly image?: string;
  /** @internal */
  readonly _balancer?: BuiltInBalancer;
}

/** Step 2: the name and port of the API, and what hosts run for it. */
export interface EndpointPlan {
  /** Name or address. */
  readonly host: string;
  /** TCP port. */
  readonly port: number;
  /** Names and addresses that the API server's certificate must contain. */
  readonly certSans: readonly string[];
  /**
   * The IPv4 address for the name in the hosts file of the machines.
   *
   * @default - none: `host` is an address, or DNS resolves it
   */
  readonly address?: string;
  /**
   * The virtual IP for clients. Hosts are checked for it, and runbooks watch it.
   *
   * @default - that of a `KeepalivedService` among the parts, or none
   */
  readonly virtualIp?: VirtualIpPlan;
  /**
   * Parts for hosts of the cluster. Requires a distribution that writes machine configs.
   *
   * @default - none: the endpoint runs outside the cluster's hosts
   */
  readonly parts?: readonly HostParts[];
  /**
   * What the parts run on the hosts. The cluster adds an entry for each `HaproxyService` and `KeepalivedService`.
   *
   * @default - nothing else
   */
  readonly services?: readonly EndpointService[];
  /**
   * Steps for the endpoint, before the cluster is set up.
   *
   * @default - nothing
   */
  readonly steps?: readonly ClusterStep[];
}

/**
 * How a Pod network sends packets between hosts.
 *
 * @internal
 */
export interface PodTransport {
  /** The name of the Pod network. */
  readonly network: string;
  /** It is `none` if some packets travel with the addresses of their Pods. */
  readonly tunnel: 'VXLAN' | 'IP-in-IP' | 'none';
  /** The UDP port of VXLAN. */
  readonly port?: number;
}

/** Step 3: the parts of the distribution for the hosts, and its steps. */
export interface DistributionPlan {
  /**
   * Whether the program declares that the cluster is already running, so that advice for its creation is not needed.
   *
   * @default false
   */
  readonly isRunning?: boolean;
  /**
   * The etcd database quota on each master, in bytes. An infrastructure checks its disk sizes against it, and
   * the work volumes of backups and restore Pods grow with it.
   *
   * @default - unknown, or the masters have no etcd
   */
  readonly etcdQuota?: number;
  /**
   * The audit policy of the API servers, which may be the distribution's default.
   *
   * @internal
   */
  readonly _audit?: AuditPolicy | undefined;
  /**
   * Set if the Pod network is known to need more than a cloud's default rules.
   *
   * @internal
   */
  readonly _podTransport?: PodTransport | undefined;
  /**
   * The TCP ports at which the masters serve metrics to the cluster's nodes, by component.
   *
   * @internal
   */
  readonly _metricsPorts?: Readonly<Record<string, number>>;
  /**
   * The manifest of the Pod network, or its path, if that is flannel.
   *
   * @internal
   */
  readonly _flannel?: string | undefined;
  /**
   * Parts for each host that needs a machine config. Other hosts get none.
   *
   * @default - none: the distribution prepares its hosts itself
   */
  readonly machines?: readonly HostParts[];
  /**
   * The CA certificate with which to verify the API servers, in PEM format. An infrastructure checks their health
   * before it continues.
   *
   * @default - unknown at synth
   */
  readonly ca?: SecretValue;
  /**
   * The construct that represents the cluster as a whole: `cluster.node.defaultChild`.
   *
   * @default - none
   */
  readonly defaultChild?: IConstruct;
  /**
   * Steps that set up the cluster, and that apply later changes.
   *
   * @default - nothing
   */
  readonly steps?: readonly ClusterStep[];
}

/** A host with its machine config. */
export interface ConfiguredHost {
  /** The host. */
  readonly host: PlannedHost;
  /**
   * The config, with the parts from the infrastructure, the endpoint and the distribution. The program can add more
   * until the synth, so call `config.ignition()` in a lazy value.
   */
  readonly config: MachineConfig;
}

/** The input of step 5. */
export interface MachineInput {
  /** Step 1. */
  readonly hosts: HostPlan;
  /** Step 2; undefined if the cluster has no endpoint of its own. */
  readonly endpoint: EndpointPlan | undefined;
  /** Step 3. */
  readonly distribution: DistributionPlan;
  /** Step 4: one config for each host that needs one, in the order of the hosts. */
  readonly machines: readonly ConfiguredHost[];
}

/** Step 5: the machines. */
export interface MachinePlan {
  /**
   * Steps that create and boot the machines, before the cluster is set up.
   *
   * @default - nothing
   */
  readonly steps?: readonly ClusterStep[];
  /**
   * Steps that follow those of the distribution, when the hosts have joined.
   *
   * @default - nothing
   */
  readonly lastSteps?: readonly ClusterStep[];
}
