import { ApiObject } from 'cdk8s';

import { stringAt } from '../../../core/schema/fields-at';
import { markedClusterOf } from '../../../topology/cluster-mark';
import { hasImportedId } from '../../changes/imported-ids';
import { PROVIDER_SECRET } from '../../dhctl/provider-secret';
import { YANDEX_MODULE } from '../../dhctl/yandex-migration';
import { MODULE_NAMES } from '../../modules/module-names';
import { clusterConfiguration } from '../cluster-documents';
import { propertyAt } from '../engine/rendered-object';
import type { ModuleConfigFields, RenderedTree } from '../engine/rendered-tree';
import { treeRule } from '../engine/rule';

const PREFIX = 'cloud-provider-';

export const CLOUD_GROUP_HAS_A_PROVIDER = treeRule(
  {
    code: 'KV3337',
    level: 'warning',
    title: 'a cloud node group has no cloud provider',
    explanation:
      'A cluster on static hosts knows no cloud. Its cloud groups need the module of their provider, with its ' +
      'configuration. Without it, no machine is created, and Deckhouse does not know the instance class.',
    fix: 'add the configuration, as in examples/deckhouse-hybrid. If another program has it, declare it with ExistingObjects',
    source: "Deckhouse's documentation of hybrid clusters",
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    // Single constructs and checked files may be only a part of their cluster.
    if (cluster?.fields.clusterType !== 'Static' || markedClusterOf(cluster.scope) === undefined) return;
    const missingFor = new Map<string | undefined, string | undefined>();
    for (const group of tree.nodeGroups) {
      const { nodeType, cloudInstances } = group.fields.spec;
      const { kind, name } = cloudInstances?.classReference ?? {};
      // What comes from a running cluster shows that it has the provider.
      const isImported = ApiObject.isApiObject(group.scope) && hasImportedId(group.scope);
      if (nodeType === 'Static' || isImported || tree.exists(`${kind}/${name}`)) continue;
      if (!missingFor.has(kind)) missingFor.set(kind, findMissingPart(tree, kind));
      const missing = missingFor.get(kind);
      if (missing === undefined) continue;
      report(group.scope, propertyAt(group, 'spec.nodeType'), {
        message: `the group ${group.name} is ${nodeType}, but ${missing}`,
      });
    }
  },
);

/** @param kind The kind of the group's instance class. A group without one may use any provider. */
function findMissingPart(tree: RenderedTree, kind: string | undefined): string | undefined {
  const wanted = kind && `${PREFIX}${kind.replace(/InstanceClass$/, '').toLowerCase()}`;
  const isWanted = (name: string): boolean => (wanted === undefined ? name.startsWith(PREFIX) : name === wanted);
  if (MODULE_NAMES.some((name) => isWanted(name) && tree.exists(`ModuleConfig/${name}`))) return undefined;
  const module = tree
    .of<ModuleConfigFields>('ModuleConfig')
    .find(({ name, fields }) => isWanted(name) && fields.spec?.enabled === true);
  if (module === undefined) return `no ModuleConfig enables ${wanted ?? 'a cloud provider'}`;
  // The other providers, and Yandex Cloud from version 2 on, can be configured in the module's settings.
  if (module.name !== YANDEX_MODULE || (module.fields.spec?.version ?? 1) > 1) return undefined;
  const { namespace, name } = PROVIDER_SECRET;
  const hasSecret =
    tree.exists(`Secret/${namespace}/${name}`) ||
    tree.of('Secret').some((one) => one.name === name && stringAt(one.manifest, 'metadata', 'namespace') === namespace);
  return hasSecret ? undefined : `the program has no Secret ${namespace}/${name}`;
}
