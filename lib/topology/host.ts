import type { SecretValue } from '../core/secrets/secret-value';
import type { ContainerdSettings } from './containerd-settings';
import type { HostAddress } from './host-address';
import type { HostTaint } from './taints';

/** The role of a host in the cluster. */
export type HostRole = 'master' | 'worker' | 'arbiter';

/**
 * The settings of a node in a `Kubeadm` cluster. `kvorum apply` delivers changed taints, and on Debian and Ubuntu the rest.
 * Otherwise it applies only to new machines.
 */
export interface NodeOptions {
  /**
   * Taints of the node. A master also keeps the control plane taint.
   *
   * @default - none
   */
  readonly taints?: readonly HostTaint[];
  /**
   * Fields of the KubeletConfiguration, for example `{ maxPods: 200 }`. Each replaces that field in `kubelet` of the
   * distribution.
   *
   * @default - those of all hosts
   */
  readonly kubelet?: Readonly<Record<string, unknown>>;
  /**
   * Packages to install from the host's apt sources. One that leaves the list stays installed. On a system that boots from
   * Ignition, the synth fails with KV5651.
   *
   * @default - none
   */
  readonly packages?: readonly string[];
  /**
   * Additions to the containerd configuration: other runtimes, the data folder. With CRI-O, the synth fails with KV6638.
   *
   * @default - none
   */
  readonly containerd?: ContainerdSettings;
}

/** A host of a cluster: an existing machine, or a planned one. */
export interface Host extends NodeOptions {
  /** Host name: a DNS-1123 label, or a subdomain if the distribution accepts one. */
  readonly name: string;
  /** Role in the cluster. */
  readonly role: HostRole;
  /** Address in the cluster network. */
  readonly address: HostAddress;
  /**
   * The failure domain of the host: a zone, a rack, a room.
   *
   * @default - unknown
   */
  readonly zone?: string;
  /**
   * The node group of the host.
   *
   * @default - `master` for masters, `arbiter` for the arbiter, `worker` for workers
   */
  readonly group?: string;
  /**
   * Labels of the node, in addition to those of the distribution.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Whether it is already a node of the cluster, set up by an installer or by hand.
   *
   * @default - unknown
   */
  readonly bootstrapped?: boolean;
  /**
   * SSH access to this host.
   *
   * @default - `ssh` of its group, otherwise `ssh` of all hosts
   */
  readonly ssh?: SshAccess;
}

/** SSH access to hosts. */
export interface SshAccess {
  /** The user. It must be able to become root with sudo. */
  readonly user: string;
  /**
   * The private key in PEM or OpenSSH format, exactly as in its file, without a passphrase.
   *
   * @default - none: `sudoPassword` is then required
   */
  readonly privateKey?: SecretValue;
  /**
   * The user's password for sudo, in plain text.
   *
   * @default - none: sudo does not ask for a password
   */
  readonly sudoPassword?: SecretValue;
  /**
   * TCP port of the SSH server.
   *
   * @default 22
   */
  readonly port?: number;
  /**
   * Additional arguments for ssh.
   *
   * @default - none
   */
  readonly extraArgs?: string;
}

/** The node group of a host. */
export function groupOf(host: Host): string {
  return host.group ?? host.role;
}
