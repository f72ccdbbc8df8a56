import type { IMachinePart } from '../machine/config/machine';
import type { MachineOs } from '../machine/config/machine-os';
import type { MachinePlatform } from '../machine/config/platform';
import type { NodeOptions, SshAccess } from '../topology/host';
import type { HostGroup, KubeadmHostGroup } from './host-group';

/** An existing host. */
export interface ExistingHost extends NodeOptions {
  /** Host name: a DNS-1123 label, or a subdomain if the distribution accepts one (Deckhouse does). */
  readonly name: string;
  /** IPv4 address in the cluster network. */
  readonly address: string;
  /**
   * The failure domain of the host: a zone, a rack, a room. kubeadm makes it a label of the node, so it must be a valid
   * label value.
   *
   * @default - unknown
   */
  readonly zone?: string;
  /**
   * Labels of the node, for distributions that label individual nodes. Deckhouse labels groups of nodes.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Whether the host is already a node of the cluster, because the installer has set it up or it was added by hand. In
   * Deckhouse such a host gets no StaticInstance and is not counted in `staticInstances.count` of its group.
   *
   * @default - not set; Deckhouse then assumes that dhctl sets up the first master
   */
  readonly bootstrapped?: boolean;
  /**
   * The cluster's SSH access to this host.
   *
   * @default - `ssh` of its group, otherwise `ssh` of all hosts
   */
  readonly ssh?: SshAccess;
  /**
   * The operating system, for distributions that write machine configs.
   *
   * @default - `os` of all hosts
   */
  readonly os?: MachineOs;
  /**
   * Additional parts of this machine, after the parts of all hosts: network, disks.
   *
   * @default - none
   */
  readonly parts?: readonly IMachinePart[];
}

/** An existing worker host. */
export interface ExistingWorker extends ExistingHost {
  /**
   * The node group of the host.
   *
   * @default 'worker'
   */
  readonly group?: string;
}

/** Props of `ExistingHosts`. */
export interface ExistingHostsProps {
  /** The masters: as many as `replicas`. */
  readonly masters: readonly ExistingHost[];
  /**
   * The workers.
   *
   * @default - none
   */
  readonly workers?: readonly ExistingWorker[];
  /**
   * The host of the etcd arbiter, with `replicas: '2+arbiter'`.
   *
   * @default - none
   */
  readonly arbiter?: ExistingHost;
  /**
   * Deckhouse's own SSH access to the hosts. Groups and individual hosts can have their own. Scripts and commands use
   * `login` of the cluster instead.
   *
   * @default - hosts are prepared by hand; Deckhouse then writes no StaticInstances
   */
  readonly ssh?: SshAccess;
  /**
   * The installer's SSH access to the first master, if it differs from the cluster's, for example to use an
   * administrator's account. Behind a jump host, the installer uses `login` of the cluster instead.
   *
   * @default - the cluster's access to that master
   */
  readonly installerSsh?: SshAccess;
  /**
   * Options for all hosts of a group, by the name of the group: labels, taints and kubelet settings. `Kubeadm` also takes
   * packages and containerd settings; Deckhouse takes the fields of a NodeGroup, and SSH access.
   *
   * @default - nothing
   */
  readonly groups?: Readonly<Record<string, HostGroup | KubeadmHostGroup>>;
  /**
   * The operating system of all hosts, for distributions that write machine configs.
   *
   * @default - unknown, or set for each host
   */
  readonly os?: MachineOs;
  /**
   * The platform that passes the configs to the machines. Each platform limits their size.
   *
   * @default 'metal'
   */
  readonly platform?: MachinePlatform;
  /**
   * Parts of all machines.
   *
   * @default - none
   */
  readonly parts?: readonly IMachinePart[];
}
