import { isMigratedModule, YANDEX_MODULE } from '../../dhctl/yandex-migration';
import { yandexConfiguration } from '../cluster-documents';
import { treeRule } from '../engine/rule';

export const YANDEX_HAS_MOVED = treeRule(
  {
    code: 'KV3736',
    level: 'warning',
    title: '1.78 replaces YandexClusterConfiguration by a ModuleConfig',
    explanation:
      'After the update to 1.78, Deckhouse prepares the new objects in the Secret d8-migration-resources of the namespace ' +
      'd8-cloud-provider-yandex, and raises an alert until you apply them. No machine is recreated. The runbooks work before ' +
      'and after that. It is not known whether dhctl 1.78 still installs from the old document.',
    fix: 'install 1.77 and update; in a cluster on 1.78, apply the prepared objects and set `migrated: true` in DhctlYandexCloud',
    source: "Deckhouse's release notes of 1.78",
  },
  (tree, report) => {
    const document = yandexConfiguration(tree);
    const masters = tree.nodeGroups.find(({ name }) => name === 'master');
    if (document?.release.has('providerMigration') !== true || masters?.fields.spec.cloudInstances !== undefined)
      return;
    report(document.scope, '', { message: `${document.release.name} requires a migration of this document` });
  },
);

export const MIGRATED_GROUPS_KEEP_MACHINES = treeRule(
  {
    code: 'KV3739',
    level: 'error',
    advice: true,
    title: 'the manifests would undo the Yandex Cloud migration',
    explanation:
      'The settings of cloud-provider-yandex show that the cluster is migrated, so the number and class of its machines are in cloudInstances of the permanent NodeGroups. ' +
      'Applying a manifest without that field erases it, and dhctl then rejects the group.',
    fix: 'set `migrated: true` in DhctlYandexCloud, or write cloudInstances yourself',
    source: "Deckhouse's FAQ on migrating a cloud provider",
  },
  (tree, report) => {
    if (!isMigratedModule(tree.moduleConfig(YANDEX_MODULE)?.fields)) return;
    const groups = tree.nodeGroups
      .filter((group) => tree.releaseOf(group).has('providerMigration'))
      .filter(({ fields: { spec } }) => spec.nodeType === 'CloudPermanent' && spec.cloudInstances === undefined);
    if (groups.length === 0) return;
    report(groups[0]!.scope, 'spec.cloudInstances', {
      message: `these groups would lose their machines' number and class: ${groups.map(({ name }) => name).join(', ')}`,
    });
  },
);
