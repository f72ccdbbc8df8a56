import { stringAt } from '../../core/schema/fields-at';
import type { ClusterConfigurationFields } from '../kinds/dhctl/cluster-configuration';
import { toSeconds } from '../settings/patterns';
import { clusterConfiguration, networkSettings } from './cluster-documents';
import { objectRule, treeRule } from './engine/rule';

// What changes with 1.78, and releases that are newer than the library.

const NETWORK_FIELDS = ['podSubnetCIDR', 'serviceSubnetCIDR', 'podSubnetNodeCIDRPrefix', 'clusterDomain'] as const;
const SOURCE = "Deckhouse's release notes of 1.78";

export const RELEASE_IS_KNOWN = treeRule(
  {
    code: 'KV3731',
    level: 'warning',
    title: 'the Deckhouse release is newer than the library',
    explanation:
      'Objects are checked, and runbooks are written, as for the newest release that the library knows. Unknown fields and ' +
      'values are warnings, and are written as they are.',
    fix: "update kvorum; until then, read the release's notes and acknowledge this",
    source: 'kvorum',
  },
  (tree, report) => {
    const object = tree.all.find(({ own, release }) => own && release.isNewerThanKnown);
    if (object === undefined) return;
    const { name, knownVersion } = object.release;
    report(tree.root, '', {
      message: `${name} is treated like ${knownVersion}, the newest release that this version of kvorum knows`,
    });
  },
);

export const NETWORKS_HAVE_MOVED = objectRule<ClusterConfigurationFields>(
  {
    code: 'KV3732',
    level: 'warning',
    title: 'ClusterConfiguration has fields that 1.78 has moved to control-plane-manager',
    explanation:
      'The networks, the domain and the Kubernetes version still work there, but Deckhouse raises alerts. In a running cluster, ' +
      'apply the same values in the ModuleConfig first, then remove the old fields with `dhctl config edit cluster-configuration`.',
    fix: 'set the same values in `network` and `kubernetesVersion` of `controlPlaneManager`, and remove them from `install`',
    source: SOURCE,
  },
  ['ClusterConfiguration'],
  ({ fields, release }, report) => {
    const old = [...NETWORK_FIELDS, 'kubernetesVersion' as const].filter((key) => fields[key] !== undefined);
    if (release.has('networksInControlPlaneManager') && old.length > 0)
      report(old[0]!, {
        message: `${release.name} deprecates ${old.join(', ')} in ClusterConfiguration`,
        given: old.join(', '),
      });
  },
);

export const NETWORKS_AGREE = treeRule(
  {
    code: 'KV3733',
    level: 'error',
    title: 'ClusterConfiguration and control-plane-manager have different networks',
    explanation:
      'A running cluster accepts only the same value in both places, and dhctl installs none that has a field in both.',
    fix: 'set the value that the cluster was created with, in control-plane-manager only',
    source: "Deckhouse's ModuleConfig webhook, dhctl",
  },
  (tree, report) => {
    for (const key of NETWORK_FIELDS) {
      const [current, old] = networkSettings(tree, key);
      if (current === undefined || old === undefined || current.value === old.value) continue;
      const details = {
        message: `${key} is set twice, with different values`,
        given: `${current.value} and ${old.value}`,
      };
      report(current.from.scope, current.property, details, { scope: old.from.scope, property: old.property });
    }
  },
);

export const NETWORKS_ARE_SET_ONCE = treeRule(
  {
    code: 'KV3734',
    level: 'error',
    advice: true,
    title: 'a network is set in both ClusterConfiguration and control-plane-manager',
    explanation:
      'dhctl does not install a cluster from such a file. For a cluster in the lock this is a warning, because it is a step of ' +
      'the migration.',
    fix: 'remove the field from ClusterConfiguration: `install` of Deckhouse',
    source: 'dhctl 1.78',
  },
  (tree, report) => {
    for (const key of NETWORK_FIELDS) {
      const [current, old] = networkSettings(tree, key);
      if (old !== undefined && current?.value === old.value)
        report(old.from.scope, key, {
          message: `${key} is set in both ClusterConfiguration and control-plane-manager`,
          given: old.value,
        });
    }
  },
);

export const NETWORKS_ARE_SET = treeRule(
  {
    code: 'KV3735',
    level: 'error',
    title: 'the Pod or Service network is not set',
    explanation:
      'From 1.78 on ClusterConfiguration does not require them, but dhctl needs each in one of the two places.',
    fix: 'set podSubnetCIDR and serviceSubnetCIDR in `network` of control-plane-manager',
    source: 'dhctl 1.78',
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    if (cluster === undefined || tree.exists('ModuleConfig/control-plane-manager')) return;
    for (const key of ['podSubnetCIDR', 'serviceSubnetCIDR'] as const) {
      if (networkSettings(tree, key).length === 0) report(cluster.scope, key, { message: `${key} is missing` });
    }
  },
);

export const TOKENS_ARE_SHORT_LIVED = objectRule(
  {
    code: 'KV3737',
    level: 'warning',
    title: '1.78 limits idTokenTTL to less than 6 hours',
    explanation: 'Deckhouse converts a longer time in the settings of user-authn to 5h59m.',
    fix: 'set idTokenTTL to less than 6 hours',
    source: "Deckhouse's conversion of the settings of user-authn",
  },
  ['ModuleConfig'],
  ({ name, fields, release }, report) => {
    const given = stringAt(fields, 'spec', 'settings', 'idTokenTTL');
    if (name !== 'user-authn' || given === undefined || !release.has('idTokenLifetimeLimit')) return;
    if (toSeconds(given) < 6 * 3600) return;
    report('spec.settings.idTokenTTL', { message: 'tokens will expire after 5h59m', given, allowed: 'less than 6h' });
  },
);

export const APPLICATION_DOMAIN_HAS_TWO_PLACEHOLDERS = objectRule<unknown>(
  {
    code: 'KV3738',
    level: 'error',
    title: 'the domain template of applications has three placeholders, but 1.78 takes two',
    explanation: 'From 1.78 on, the DNS name of an application has its instance and its namespace, and no component.',
    fix: 'remove the first label, as in %s.%s.example.com',
    source: 'the schemas of the module global',
  },
  ['ModuleConfig'],
  ({ name, fields, release }, report) => {
    const property = 'spec.settings.applications.publicDomainTemplate';
    const template = name === 'global' ? stringAt(fields, ...property.split('.')) : undefined;
    if (template?.match(/%s/g)?.length !== 3 || !release.has('twoPartApplicationDomains')) return;
    report(property, { message: 'the template has three placeholders', given: template, allowed: 'two' });
  },
);
