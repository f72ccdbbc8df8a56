import type { IConstruct } from 'constructs';

import { fieldAt, itemsAt } from '../../core/schema/fields-at';
import { markedClusterOf } from '../../topology/cluster-mark';
import { CONTROL_PLANE, MASTER } from '../kinds/master-traits';
import { clusterConfiguration, yandexConfiguration } from './cluster-documents';
import type { RenderedObject } from './engine/rendered-object';
import type { NodeGroupFields, RenderedTree } from './engine/rendered-tree';
import { treeRule } from './engine/rule';
import { sizeOf } from './nodes/quorum';

// What a cluster lacks although dhctl would install it. Only a MultiMasterCluster is known to be the whole cluster.

/** The cluster that the program installs. Undefined if several of its nodes exist: then it was installed by other means. */
export function installedCluster(tree: RenderedTree): IConstruct | undefined {
  const configuration = clusterConfiguration(tree);
  return configuration === undefined || tree.existingNodes > 1 ? undefined : markedClusterOf(configuration.scope);
}

export const CLUSTER_HAS_A_RELEASE_CHANNEL = treeRule(
  {
    code: 'KV3741',
    level: 'warning',
    title: 'the cluster has no release channel',
    explanation:
      'Without a channel Deckhouse never looks for releases: it stays at the patch release of its installer, and ' +
      'cannot be upgraded. If another program sets the channel, declare it: ' +
      "ExistingObjects.of(cluster).addModuleConfig('deckhouse').",
    fix: "set one: new Deckhouse({ deckhouse: { releaseChannel: 'Stable', update: { mode: 'AutoPatch' } } }). Minor releases then wait for your approval",
    source: "Deckhouse's release controller",
  },
  (tree, report) => {
    const cluster = installedCluster(tree);
    if (cluster === undefined || tree.exists('ModuleConfig/deckhouse')) return;
    const places = [tree.settings('deckhouse'), fieldAt(tree.own('InitConfiguration')[0]?.fields, 'deckhouse')];
    if (places.some((settings) => fieldAt(settings, 'releaseChannel') !== undefined)) return;
    report(cluster, 'distribution.deckhouse.releaseChannel', {
      message: 'no release channel is set, so Deckhouse gets no patches and cannot be upgraded',
    });
  },
);

export const CLUSTER_HAS_A_WORKER = treeRule(
  {
    code: 'KV3742',
    level: 'error',
    advice: true,
    title: 'the cluster has only tainted masters',
    explanation:
      'Deckhouse treats a cluster as unfinished until a node without the taint of the masters has been Ready once. ' +
      'Until then it makes no nightly etcd backup, does not defragment etcd, and runs one replica of itself. If ' +
      "another program has the workers, declare their group: ExistingObjects.of(cluster).addNodeGroup('worker'). " +
      'For a cluster in the lock, this is a warning.',
    fix: 'add a worker. A single master can run Pods instead: new Deckhouse({ masters: { schedulable: true } })',
    source: "Deckhouse's hook that marks a cluster as bootstrapped",
  },
  (tree, report) => {
    const cluster = installedCluster(tree);
    if (cluster === undefined || tree.existsOfKind('NodeGroup')) return;
    if (tree.nodeGroups.some((group) => !hasMasterTaint(group) && sizeOf(tree, group) !== 0)) return;
    report(cluster, 'infrastructure', {
      message: 'every node is a tainted master, so Deckhouse makes no nightly backup and runs one replica of itself',
    });
  },
);

function hasMasterTaint({ fields }: RenderedObject<NodeGroupFields>): boolean {
  return (fields.spec.nodeTemplate?.taints ?? []).some(({ key }) => key === CONTROL_PLANE || key === MASTER);
}

/**
 * The addresses of the masters in a Yandex Cloud network that dhctl creates. Undefined if the machines are connected to
 * an existing network, whose routes and security groups the program does not show.
 */
function addressesInNewNetwork(tree: RenderedTree): 'public' | 'private' | undefined {
  const fields = yandexConfiguration(tree)?.fields;
  if (fields === undefined) return undefined;
  const { instanceClass } = fields.masterNodeGroup;
  const existing = [
    fields.existingNetworkID,
    ...Object.values(fields.existingZoneToSubnetIDMap ?? {}),
    instanceClass.externalSubnetID,
    ...itemsAt(instanceClass.externalSubnetIDs),
  ];
  if (existing.some((id) => id !== undefined)) return undefined;
  return itemsAt(instanceClass.externalIPAddresses).length > 0 ? 'public' : 'private';
}

export const DHCTL_REACHES_THE_MASTERS = treeRule(
  {
    code: 'KV3743',
    level: 'error',
    advice: true,
    title: 'dhctl cannot reach the masters in Yandex Cloud',
    explanation:
      'dhctl creates the network and the first master, and then waits for SSH at its private address. No jump host ' +
      'can be in that network yet, so the installation fails after it has created paid resources.',
    fix: 'set `existingNetworkID` to a network that has a jump host, and name that host in `login.jumpHost` of the cluster',
    source: "the Terraform modules of Deckhouse's Yandex Cloud provider",
  },
  (tree, report) => {
    const cluster = installedCluster(tree);
    if (cluster === undefined || tree.isDeployed || addressesInNewNetwork(tree) !== 'private') return;
    // A NAT machine whose address is known in advance can be the jump host.
    const { natInstanceExternalAddress, externalSubnetID } = yandexConfiguration(tree)!.fields.withNATInstance ?? {};
    if ((natInstanceExternalAddress ?? externalSubnetID) !== undefined) return;
    report(cluster, 'infrastructure', {
      message: 'the masters get only private addresses in a new network, so dhctl cannot log in to them',
    });
  },
);

export const MASTERS_ARE_NOT_PUBLIC = treeRule(
  {
    code: 'KV3744',
    level: 'warning',
    title: 'the masters in Yandex Cloud are open to the Internet',
    explanation:
      'Deckhouse creates no security groups in Yandex Cloud. In a network that dhctl creates, everyone can connect ' +
      'to SSH and the API at the public address of a master.',
    fix: "for a new cluster, use `existingNetworkID` and `login.jumpHost` instead of `externalIPAddresses`. For a running one, restrict the network's default security group, and acknowledge this",
    source: "Deckhouse's documentation of its layouts in Yandex Cloud",
  },
  (tree, report) => {
    const cluster = installedCluster(tree);
    if (cluster === undefined || addressesInNewNetwork(tree) !== 'public') return;
    report(cluster, 'infrastructure', {
      message: 'the masters get public addresses, and no security group limits who can connect',
    });
  },
);
