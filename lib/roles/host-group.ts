import type { LabelSelector } from '../deckhouse/kinds/node-group-instances';
import type { NodeGroupTraits } from '../deckhouse/kinds/node-group-spec';
import type { NodeOptions, SshAccess } from '../topology/host';

/** Options for all hosts of a group in a `Kubeadm` cluster. A host's own options add to them, and its values win. */
export interface KubeadmHostGroup extends NodeOptions {
  /**
   * Labels of the nodes. `kvorum apply` also changes them on running nodes.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

/** Options for all hosts of a node group in a Deckhouse cluster. */
export interface HostGroup extends NodeGroupTraits {
  /**
   * SSH access to the hosts of the group.
   *
   * @default - `ssh` of all hosts
   */
  readonly ssh?: SshAccess;
  /**
   * How workers become nodes. `ssh`: the cluster logs in to them. `script`: for hosts that it cannot reach, the
   * runbook `add-nodes` runs the bootstrap script of the group; they get no StaticInstances.
   *
   * @default 'ssh'
   */
  readonly joinBy?: 'ssh' | 'script';
  /**
   * Selects the group's StaticInstances, which get the labels in its `matchLabels`. It cannot be changed later, so set
   * it if an existing group already has one.
   *
   * @default - the label `node-group`, or Deckhouse's `selectorLabel`, with the group's name as the value
   */
  readonly labelSelector?: LabelSelector;
}
