import { fieldsAt } from '../../core/schema/fields-at';
import { Cidr } from '../../core/values/ip';
import { CLOUD_KINDS, cloudOfKind } from '../kinds/dhctl/cloud-configuration';
import type { ClusterConfigurationFields } from '../kinds/dhctl/cluster-configuration';
import type { ClusterNetworkSettings } from '../settings/control-plane-manager';
import {
  cloudConfiguration,
  clusterConfiguration,
  networkSettings,
  nodePrefixOf,
  USUAL_NODE_PREFIX,
} from './cluster-documents';
import type { ObjectView } from './engine/object-view';
import type { RenderedTree } from './engine/rendered-tree';
import type { ReportAt } from './engine/rule';
import { objectRule, treeRule } from './engine/rule';
import { collectNetworks, INTERNAL, NODES } from './networks';
import { mastersOf, sizeOf } from './nodes/quorum';

const CLUSTER = ['ClusterConfiguration'];

/** Whether a cluster has the configuration of some cloud, or the ModuleConfig that replaces it from 1.78 on. */
function isConfigured(tree: RenderedTree, provider: string): boolean {
  const module = tree.moduleConfig(`cloud-provider-${provider.toLowerCase()}`);
  const isMigrated =
    module !== undefined && tree.releaseOf(module).has('providerMigration') && (module.fields.spec?.version ?? 1) > 1;
  const isFaulty = CLOUD_KINDS.some((kind) => tree.exists(kind) || tree.exists(`${kind}/`));
  return isMigrated || isFaulty || cloudConfiguration(tree) !== undefined;
}

export const PROVIDER_IS_CONFIGURED = treeRule(
  {
    code: 'KV3701',
    level: 'error',
    title: 'the cloud of a cluster has no configuration',
    explanation: 'A cluster of type Cloud needs the configuration of its provider in the same file.',
    fix: 'add the configuration of the provider, or make the cluster Static',
    source: 'dhctl',
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    const provider = cluster?.fields.clusterType === 'Cloud' ? cluster.fields.cloud?.provider : undefined;
    if (cluster === undefined || provider !== 'Yandex' || isConfigured(tree, provider)) return;
    report(cluster.scope, 'cloud.provider', {
      message: 'the provider is Yandex, but there is no YandexClusterConfiguration',
      fix: 'add it: `yandex` of DhctlConfiguration',
    });
  },
);

export const PROVIDER_IS_IN_THE_FILE = treeRule(
  {
    code: 'KV3712',
    level: 'error',
    advice: true,
    title: 'the configuration of the cloud is not part of the program',
    explanation: 'dhctl rejects the file of a cluster of type Cloud without the configuration of its provider.',
    fix: 'add it with DhctlCloud, or give dhctl a second file with it and acknowledge this',
    source: 'dhctl; the library cannot see whether it is in another file',
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    const provider = cluster?.fields.clusterType === 'Cloud' ? cluster.fields.cloud?.provider : undefined;
    if (cluster === undefined || provider === undefined || provider === 'Yandex') return;
    if (isConfigured(tree, provider)) return;
    report(cluster.scope, 'cloud.provider', {
      message: `the provider is ${provider}, but its cluster configuration is missing`,
      given: provider,
    });
  },
);

export const PROVIDER_FITS_THE_CLUSTER = treeRule(
  {
    code: 'KV3702',
    level: 'error',
    title: 'the configuration of a provider does not fit the cluster',
    explanation:
      'A cluster of type Static has no provider, and a cluster of type Cloud only accepts the configuration of its ' +
      'own cloud.',
    fix: 'keep the configuration that belongs to clusterType and cloud.provider',
    source: 'dhctl',
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    const document = cloudConfiguration(tree);
    if (cluster === undefined || document === undefined) return;
    const { provider } = cloudOfKind(document.kind)!;
    const { clusterType, cloud } = cluster.fields;
    if (clusterType === 'Cloud' && cloud?.provider === provider) return;
    const given = clusterType === 'Cloud' ? `provider ${cloud?.provider}` : 'type Static';
    report(document.scope, '', {
      message: `the provider of the cluster is not ${provider === 'Yandex' ? 'Yandex Cloud' : provider}`,
      given,
      fix: 'remove it, or change the ClusterConfiguration',
    });
  },
);

export const STATIC_HAS_NO_CLOUD = objectRule<ClusterConfigurationFields>(
  {
    code: 'KV3703',
    level: 'warning',
    title: 'a static cluster has a `cloud` block',
    explanation: 'The block has no effect with clusterType Static.',
    fix: 'remove the block, or set clusterType: Cloud',
    source: 'ClusterConfiguration schema, which accepts it',
  },
  CLUSTER,
  ({ fields: { clusterType, cloud } }, report) => {
    if (clusterType === 'Static' && cloud !== undefined && cloud !== null)
      report('cloud', { message: 'cloud is set, but clusterType is Static' });
  },
);

const OVERLAP =
  'Pods, Services, nodes and internal networks need disjoint addresses: an address in two networks ' +
  'reaches only one of them. The CIDRs of Pods and Services cannot be changed later.';

export const NETWORKS_ARE_DISJOINT = treeRule(
  {
    code: 'KV3704',
    level: 'error',
    title: 'two networks of a cluster overlap',
    explanation: OVERLAP,
    fix: 'choose networks that do not overlap',
    source: "dhctl's preflight checks",
    enforced: { by: 'networkOverlapCheck', before: 'KV3713' },
  },
  (tree, report) => {
    reportOverlaps(tree, (names) => !names.includes(NODES), report);
  },
);

export const NODES_HAVE_ADDRESSES_OF_THEIR_OWN = treeRule(
  {
    code: 'KV3714',
    level: 'error',
    advice: true,
    title: 'the network of the nodes overlaps another one',
    explanation: OVERLAP,
    fix: 'choose networks that do not overlap',
    source: 'our own; dhctl does not check this pair',
  },
  (tree, report) => {
    // Static nodes of a cloud cluster may be in the same network as the others.
    reportOverlaps(tree, (names) => names.includes(NODES) && !names.includes(INTERNAL), report);
  },
);

/** For each network, reports the first earlier network with a different name that overlaps it. */
function reportOverlaps(tree: RenderedTree, isMeant: (names: readonly string[]) => boolean, report: ReportAt): void {
  const networks = collectNetworks(tree);
  networks.forEach((network, i) => {
    const other = networks
      .slice(0, i)
      .find((n) => n.name !== network.name && isMeant([n.name, network.name]) && n.cidr.overlaps(network.cidr));
    if (other === undefined) return;
    report(network.from.scope, network.property, {
      message: `the ${network.name} overlaps the ${other.name}`,
      given: `${network.cidr.toString()} and ${other.cidr.toString()}`,
    });
  });
}

const LONGEST_NODE_PREFIX = 28;

const WITH_NETWORK = [...CLUSTER, 'ModuleConfig'];

/** The Pod network that an object sets, and where its prefix length is set. */
function podNetworkOf({ kind, name, fields }: ObjectView<unknown>): {
  readonly pods: Cidr | undefined;
  readonly prefix: number;
  readonly property: string;
} {
  const isModule = kind === 'ModuleConfig';
  const settings = name === 'control-plane-manager' ? fieldsAt(fields, 'spec', 'settings', 'network') : {};
  const { podSubnetCIDR, podSubnetNodeCIDRPrefix } = (isModule ? settings : fields) as ClusterNetworkSettings;
  const property = `${isModule ? 'spec.settings.network.' : ''}podSubnetNodeCIDRPrefix`;
  return { pods: Cidr.lenient(podSubnetCIDR), prefix: Number(podSubnetNodeCIDRPrefix ?? USUAL_NODE_PREFIX), property };
}

export const NODES_FIT_INTO_POD_NETWORK = objectRule(
  {
    code: 'KV3705',
    level: 'error',
    title: 'the per-node Pod subnet is not smaller than the Pod network of the cluster',
    explanation: 'Each node gets a part of podSubnetCIDR: podSubnetNodeCIDRPrefix must be longer than its prefix.',
    fix: 'choose a podSubnetNodeCIDRPrefix longer than the prefix of podSubnetCIDR',
    source: 'kube-controller-manager, which does not start',
  },
  WITH_NETWORK,
  (view, report) => {
    const { pods, prefix, property } = podNetworkOf(view);
    if (pods === undefined || prefix > pods.prefix) return;
    report(property, {
      message: `the Pod network ${pods.toString()} is too small for nodes that take a /${prefix} each`,
      given: `/${prefix} in ${pods.toString()}`,
      allowed: `longer than ${pods.prefix}`,
    });
  },
);

export const NODES_HAVE_ROOM_FOR_PODS = objectRule(
  {
    code: 'KV3706',
    level: 'error',
    advice: true,
    title: 'the Pod network of a node is very small',
    explanation: 'A /28 has room for 16 addresses, and Deckhouse itself runs about as many Pods on a node.',
    fix: 'choose a shorter podSubnetNodeCIDRPrefix, for example 24',
    source: 'our own',
  },
  WITH_NETWORK,
  (view, report) => {
    const { prefix, property } = podNetworkOf(view);
    if (prefix <= LONGEST_NODE_PREFIX) return;
    report(property, {
      message: `a /${prefix} per node has too few addresses for Pods`,
      given: `/${prefix}`,
      allowed: `at most ${LONGEST_NODE_PREFIX}`,
    });
  },
);

export const POD_NETWORK_HAS_ROOM_FOR_NODES = treeRule(
  {
    code: 'KV3707',
    level: 'error',
    advice: true,
    title: 'the Pod network is too small for the planned number of nodes',
    explanation:
      'Each node takes a network of length podSubnetNodeCIDRPrefix out of podSubnetCIDR. Nodes beyond ' +
      'that never become ' +
      'ready, and neither value can be changed later.',
    fix: 'choose a wider podSubnetCIDR, or a longer podSubnetNodeCIDRPrefix',
    source: 'kube-controller-manager',
  },
  (tree, report) => {
    const [setting] = networkSettings(tree, 'podSubnetCIDR');
    const pods = Cidr.lenient(setting?.value);
    if (setting === undefined || pods === undefined) return;
    const room = 2 ** (nodePrefixOf(tree) - pods.prefix);
    const planned = plannedNodes(tree);
    if (room < 1 || planned <= room) return;
    report(setting.from.scope, setting.property.replace('podSubnetCIDR', 'podSubnetNodeCIDRPrefix'), {
      message: `${planned} nodes are planned, but the Pod network ${pods.toString()} has room for only ${room}`,
      given: `room for ${room} nodes`,
    });
  },
);

/** The maximum number of nodes, as far as the program defines it. */
function plannedNodes(tree: RenderedTree): number {
  const others = tree.nodeGroups.filter((group) => group.name !== 'master');
  return others.reduce((sum, group) => sum + (sizeOf(tree, group) ?? 0), mastersOf(tree)?.count ?? 0);
}
