import type { DeckhouseRelease } from '../../release';
import { clusterConfiguration, nodePrefixOf, yandexConfiguration } from '../cluster-documents';
import { formatNames } from '../engine/listed';
import { propertyAt } from '../engine/rendered-object';
import type { RenderedTree } from '../engine/rendered-tree';
import type { Place } from '../engine/rule';
import { treeRule } from '../engine/rule';
import { allZones } from '../yandex/zones';

const WEBHOOK = "Deckhouse's NodeGroup webhook";
const LONGEST_PREFIX_AND_NAME = 41;

export const NAME_FITS_PREFIX = treeRule(
  {
    code: 'KV3330',
    level: 'error',
    title: 'the name of a node group is too long for the prefix of the cluster',
    explanation: 'Machines are named after the prefix, the group and 21 more characters, in all at most 63.',
    fix: 'shorten the name of the group, or the prefix of the cluster',
    source: WEBHOOK,
  },
  (tree, report) => {
    const prefix = clusterConfiguration(tree)?.fields.cloud?.prefix;
    if (prefix === undefined || clusterConfiguration(tree)?.fields.clusterType !== 'Cloud') return;
    for (const group of tree.nodeGroups) {
      const { scope, name } = group;
      // Deckhouse creates the master group itself; the webhook checks only new groups.
      if (name === 'master' || prefix.length + name.length <= LONGEST_PREFIX_AND_NAME) continue;
      report(scope, propertyAt(group, 'metadata.name'), {
        message: `the name is too long for the prefix ${prefix}`,
        given: `${prefix.length} and ${name.length} characters`,
        allowed: `prefix and name together at most ${LONGEST_PREFIX_AND_NAME} characters`,
      });
    }
  },
);

export const INSTANCE_CLASS_EXISTS = treeRule(
  {
    code: 'KV3331',
    level: 'error',
    advice: true,
    title: 'a node group names an instance class that does not exist',
    explanation: 'Deckhouse accepts the group, but never creates a machine.',
    fix: 'create the class, or declare it: ExistingObjects.of(scope).addInstanceClass(kind, name)',
    source: "Deckhouse's node-manager",
  },
  (tree, report) => {
    const namesOf = new Map<string, ReadonlySet<string>>();
    for (const { scope, fields } of tree.nodeGroups) {
      const reference = fields.spec.cloudInstances?.classReference;
      if (reference === undefined) continue;
      const names = namesOf.get(reference.kind) ?? new Set(tree.of(reference.kind).map((o) => o.name));
      namesOf.set(reference.kind, names);
      if (names.has(reference.name) || tree.exists(`${reference.kind}/${reference.name}`)) continue;
      report(scope, 'spec.cloudInstances.classReference', {
        message: `the ${reference.kind} does not exist in this program`,
        given: reference.name,
        allowed: names.size === 0 ? `no ${reference.kind} is created or declared` : formatNames(names),
        fix:
          `create it, or declare it: ExistingObjects.of(scope).addInstanceClass('${reference.kind}', ` +
          `'${reference.name}')`,
      });
    }
  },
);

const CLASS_OF_PROVIDER: ReadonlyMap<string, string> = new Map(
  Object.entries({
    AWS: 'AWSInstanceClass',
    Azure: 'AzureInstanceClass',
    DVP: 'DVPInstanceClass',
    Dynamix: 'DynamixInstanceClass',
    GCP: 'GCPInstanceClass',
    Huaweicloud: 'HuaweiCloudInstanceClass',
    OpenStack: 'OpenStackInstanceClass',
    VCD: 'VCDInstanceClass',
    vSphere: 'VsphereInstanceClass',
    Yandex: 'YandexInstanceClass',
    Zvirt: 'ZvirtInstanceClass',
  }),
);

export const INSTANCE_CLASS_OF_PROVIDER = treeRule(
  {
    code: 'KV3332',
    level: 'error',
    title: 'a node group names an instance class of another provider',
    explanation: 'The kind of the class must belong to the provider in ClusterConfiguration.cloud.provider.',
    fix: 'use a class of the provider in ClusterConfiguration.cloud.provider',
    source: "dhctl's preflight of instance classes",
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    const provider = cluster?.fields.clusterType === 'Cloud' ? cluster.fields.cloud?.provider : undefined;
    const allowed = provider === undefined ? undefined : CLASS_OF_PROVIDER.get(provider);
    if (allowed === undefined) return;
    for (const { scope, fields } of tree.nodeGroups) {
      const given = fields.spec.cloudInstances?.classReference.kind;
      if (given === undefined || given === allowed) continue;
      report(scope, 'spec.cloudInstances.classReference.kind', {
        message: `the instance class is a ${given}, but the provider is ${provider}`,
        given,
        allowed,
      });
    }
  },
);

export const ZONES_OF_PROVIDER = treeRule(
  {
    code: 'KV3333',
    level: 'error',
    title: 'a node group names a zone that the cluster does not have',
    explanation:
      'The zones of a group must be among those of the provider configuration. If it names none, the cluster uses ' +
      'the zones that the release knows: Yandex Cloud has closed ru-central1-c, and ru-central1-e exists from 1.77 ' +
      'on.',
    fix: 'use a zone of the provider configuration, or add it there',
    source: WEBHOOK,
  },
  (tree, report) => {
    const yandex = yandexConfiguration(tree);
    const named: readonly string[] = yandex?.fields.zones ?? [];
    for (const group of tree.nodeGroups) {
      const { scope, fields } = group;
      const { cloudInstances } = fields.spec;
      if (yandex === undefined && cloudInstances?.classReference.kind !== 'YandexInstanceClass') continue;
      const zones = named.length > 0 ? named : allZones(tree.releaseOf(group));
      const foreign = (cloudInstances?.zones ?? []).filter((z) => !zones.includes(z));
      if (foreign.length === 0) continue;
      report(scope, 'spec.cloudInstances.zones', {
        message: `the group ${group.name} uses zones that the cluster does not have: ${foreign.join(', ')}`,
        given: foreign.join(', '),
        allowed: zones.join(', '),
      });
    }
  },
);

const TOLERATED = new Set([
  'dedicated',
  'dedicated.deckhouse.io',
  'node-role.kubernetes.io/control-plane',
  'node-role.kubernetes.io/master',
]);
const ARBITER = 'node.deckhouse.io/etcd-arbiter';

/** A node group, as far as its taints are concerned. */
export interface TaintedGroup {
  readonly fields: {
    readonly spec: { readonly nodeTemplate?: { readonly taints?: readonly { readonly key: string }[] } };
  };
}

/** Taint keys of the groups that Deckhouse's own Pods do not tolerate by default, sorted. */
export function customTaintKeys(groups: readonly TaintedGroup[], release: DeckhouseRelease): readonly string[] {
  const keys = groups.flatMap(({ fields }) =>
    (fields.spec.nodeTemplate?.taints ?? [])
      .map(({ key }) => key)
      .filter((key) => !TOLERATED.has(key) && !(key === ARBITER && release.has('etcdArbiter'))),
  );
  return [...new Set(keys)].sort();
}

interface GlobalSettings {
  readonly modules?: { readonly placement?: { readonly customTolerationKeys?: readonly string[] } };
}

export const TAINTS_ARE_TOLERATED = treeRule(
  {
    code: 'KV3334',
    level: 'error',
    title: 'a taint key of a node group is not tolerated by Deckhouse',
    explanation: 'Pods of Deckhouse itself cannot run on such nodes, and the nodes never become ready.',
    fix:
      'list the key in modules.placement.customTolerationKeys of the module global; GlobalSettings does ' +
      'it automatically',
    source: WEBHOOK,
  },
  (tree, report) => {
    const global = tree.moduleConfig('global');
    if (global === undefined) return;
    // For a hand-written group, the problem is reported at the program's global settings.
    const instead = { scope: global.scope, property: 'spec.settings.modules.placement.customTolerationKeys' };
    for (const { place, group, key, known } of findUntoleratedTaints(tree)) {
      const details = {
        message: `customTolerationKeys of the module global does not list a taint key of the group ${group}`,
        given: key,
        allowed: [...TOLERATED, ...known].join(', '),
        fix: `add ${key} to modules.placement.customTolerationKeys`,
      };
      report(place.scope, place.property, details, instead);
    }
  },
);

export const TAINTS_NEED_GLOBAL = treeRule(
  {
    code: 'KV3335',
    level: 'warning',
    title: 'a taint key of a node group may not be tolerated by Deckhouse',
    explanation:
      'The settings of the module global are not part of this program. Make sure that their ' +
      'modules.placement.customTolerationKeys lists the key; otherwise the webhook rejects the group.',
    fix: 'make sure that modules.placement.customTolerationKeys of the module global lists the key',
    source: WEBHOOK,
  },
  (tree, report) => {
    if (tree.moduleConfig('global') !== undefined) return;
    for (const { place, key } of findUntoleratedTaints(tree)) {
      report(place.scope, place.property, {
        message: `the taint key ${key} must be in customTolerationKeys, but there is no ModuleConfig global`,
        given: key,
      });
    }
  },
);

interface Untolerated {
  readonly place: Place;
  readonly group: string;
  readonly key: string;
  readonly known: readonly string[];
}

function findUntoleratedTaints(tree: RenderedTree): readonly Untolerated[] {
  const listed: unknown = (tree.settings('global') as GlobalSettings).modules?.placement?.customTolerationKeys;
  const known = Array.isArray(listed) ? listed.map(String) : [];
  return tree.nodeGroups.flatMap((group) =>
    customTaintKeys([group], tree.releaseOf(group))
      .filter((key) => !known.includes(key))
      .map((key) => {
        const place = { scope: group.scope, property: propertyAt(group, 'spec.nodeTemplate.taints') };
        return { place, group: group.name, key, known };
      }),
  );
}

export const PODS_FIT_NODE_PREFIX = treeRule(
  {
    code: 'KV3336',
    level: 'warning',
    title: 'a node may run more Pods than its network has addresses',
    explanation:
      'The addresses of stopped Pods are not released at once: twice maxPods must fit into the Pod ' +
      'network of a node, ' +
      '2^(32 - podSubnetNodeCIDRPrefix) - 3 addresses.',
    fix: 'lower maxPods, or give each node a wider network: a smaller podSubnetNodeCIDRPrefix',
    source: `${WEBHOOK}: denied in 1.74, a warning since`,
  },
  (tree, report) => {
    const prefix = nodePrefixOf(tree);
    if (!Number.isInteger(prefix)) return;
    const addresses = 2 ** (32 - prefix) - 3;
    for (const { scope, fields } of tree.nodeGroups) {
      const maxPods = fields.spec.kubelet?.maxPods;
      if (maxPods === undefined || 2 * maxPods <= addresses) continue;
      report(scope, 'spec.kubelet.maxPods', {
        message: `a /${prefix} has too few addresses for that many Pods`,
        given: String(maxPods),
        allowed: `at most ${Math.floor(addresses / 2)}`,
      });
    }
  },
);
