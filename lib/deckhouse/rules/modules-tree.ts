import { findClosest, show } from '../../core/errors/format';
import { fieldAt } from '../../core/schema/fields-at';
import { CronSchedule } from '../../core/values/cron';
import { featureGatesOf, knowsFeatureGate, mayHaveNewGates } from '../modules/feature-gates';
import type { ControlPlaneManagerSettings } from '../settings/control-plane-manager';
import type { GlobalModuleSettings } from '../settings/global';
import { clusterConfiguration, networkSettings, yandexConfiguration } from './cluster-documents';
import type { RenderedObject } from './engine/rendered-object';
import type { ModuleConfigFields, RenderedTree } from './engine/rendered-tree';
import { treeRule } from './engine/rule';
import { mastersOf } from './nodes/quorum';

interface Module<T> {
  readonly object: RenderedObject<ModuleConfigFields>;
  readonly settings: T;
}

/** The settings of a module that this program writes. Those of other programs were not checked, and are skipped. */
function moduleOf<T>(tree: RenderedTree, name: string): Module<T> | undefined {
  const object = tree.moduleConfig(name);
  if (object?.own !== true) return undefined;
  return { object, settings: (object.fields.spec?.settings ?? {}) as T };
}

const controlPlane = (tree: RenderedTree): Module<ControlPlaneManagerSettings> | undefined =>
  moduleOf(tree, 'control-plane-manager');
const global = (tree: RenderedTree): Module<GlobalModuleSettings> | undefined => moduleOf(tree, 'global');

const MEGABYTE = 1024 * 1024;

export const DATABASE_FITS_INTO_MEMORY = treeRule(
  {
    code: 'KV3421',
    level: 'warning',
    title: 'etcd may grow to more than half of the memory of a master',
    explanation: 'etcd keeps its database in memory, next to the API server, which holds much of it a second time.',
    fix: 'lower the limit of etcd, or give the masters more memory',
    source: 'etcd, our own',
  },
  (tree, report) => {
    const module = controlPlane(tree);
    const yandex = yandexConfiguration(tree);
    const size = module?.settings.etcd?.maxDbSize;
    const memory = yandex?.fields.masterNodeGroup.instanceClass.memory;
    if (module === undefined || size === undefined || memory === undefined || size * 2 <= memory * MEGABYTE) return;
    report(module.object.scope, 'spec.settings.etcd.maxDbSize', {
      message: `maxDbSize is more than half of a master's ${memory} MB of memory`,
      given: `${Math.round(size / MEGABYTE)} MB`,
      allowed: `at most ${Math.floor(memory / 2)} MB`,
    });
  },
);

export const FEATURE_GATES_ARE_KNOWN = treeRule(
  {
    code: 'KV3422',
    level: 'error',
    advice: true,
    title: 'Deckhouse ignores a feature gate for this Kubernetes version',
    explanation:
      'Deckhouse applies only the gates on its own list for each Kubernetes version. Others are ignored, with an alert: ' +
      'the feature stays off although the settings say that it is on.',
    fix: 'remove the gate, or use a Kubernetes version for which Deckhouse supports it',
    source: "Deckhouse's map of feature gates",
  },
  (tree, report) => {
    const module = controlPlane(tree);
    const version = kubernetesVersion(tree);
    (module?.settings.enabledFeatureGates ?? []).forEach((gate, i) => {
      if (module === undefined || knowsFeatureGate(gate, version)) return;
      const guess = findClosest(gate, featureGatesOf(version));
      if (guess === undefined && mayHaveNewGates(version)) return;
      report(module.object.scope, `spec.settings.enabledFeatureGates[${i}]`, {
        message:
          version === undefined
            ? `Deckhouse does not support the feature gate ${show(gate)} for any Kubernetes version`
            : `Deckhouse does not support the feature gate ${show(gate)} for Kubernetes ${version}`,
        given: gate,
        ...(guess === undefined ? {} : { fix: `did you mean ${guess}?` }),
      });
    });
  },
);

/** The cluster's Kubernetes version; undefined if the program does not set it. */
export function kubernetesVersion(tree: RenderedTree): string | undefined {
  const cluster = clusterConfiguration(tree);
  const own = controlPlane(tree)?.settings.kubernetesVersion;
  if (own !== undefined) return own === 'Default' ? controlPlane(tree)?.object.release.defaultKubernetesVersion : own;
  const version = cluster?.fields.kubernetesVersion;
  return version === 'Automatic' || version === undefined ? cluster?.release.defaultKubernetesVersion : version;
}

const USUAL_DOMAIN = 'cluster.local';

export const PUBLIC_DOMAIN_IS_NOT_THE_CLUSTERS = treeRule(
  {
    code: 'KV3423',
    level: 'error',
    title: 'public names are in the domain of the cluster',
    explanation:
      'publicDomainTemplate must not be inside clusterDomain: names in it are answered by the DNS of the ' +
      'cluster itself.',
    fix: 'choose a publicDomainTemplate outside clusterDomain',
    source: "Deckhouse's ModuleConfig webhook, dhctl",
  },
  (tree, report) => {
    const object = tree.moduleConfig('global');
    const [setting] = networkSettings(tree, 'clusterDomain');
    const cluster = clusterConfiguration(tree);
    const template = fieldAt(tree.settings('global'), 'modules', 'publicDomainTemplate');
    const domain = setting?.value ?? USUAL_DOMAIN;
    if (object === undefined || typeof template !== 'string' || !template.includes(domain)) return;
    const details = {
      message: `publicDomainTemplate is inside ${domain}, the domain of the cluster`,
      given: template,
    };
    const instead = cluster && { scope: cluster.scope, property: 'clusterDomain' };
    report(object.scope, 'spec.settings.modules.publicDomainTemplate', details, instead);
  },
);

export const PREFIX_IS_THE_CLUSTERS = treeRule(
  {
    code: 'KV3424',
    level: 'error',
    title: 'a cluster has two different prefixes',
    explanation:
      'prefix in the settings of the module global must be the cloud.prefix with which the cluster was created.',
    fix: 'set both to the prefix with which the cluster was created',
    source: "Deckhouse's ModuleConfig webhook",
  },
  (tree, report) => {
    const module = global(tree);
    const prefix = clusterConfiguration(tree)?.fields.cloud?.prefix;
    const given = module?.settings.prefix;
    if (module === undefined || prefix === undefined || given === undefined || prefix === given) return;
    report(module.object.scope, 'spec.settings.prefix', {
      message: `the prefix ${given} differs from the prefix ${prefix} in ClusterConfiguration`,
      given,
      allowed: prefix,
    });
  },
);

export const ONE_PLACE_FOR_THE_VERSION = treeRule(
  {
    code: 'KV3425',
    level: 'warning',
    title: 'the Kubernetes version is set in two places',
    explanation:
      'From 1.78 on the settings of control-plane-manager decide, and ClusterConfiguration is only used when they name no version.',
    fix: 'remove kubernetesVersion from ClusterConfiguration',
    source: 'Deckhouse 1.78',
  },
  (tree, report) => {
    const module = controlPlane(tree);
    const cluster = clusterConfiguration(tree);
    const given = module?.settings.kubernetesVersion;
    const fallback = cluster?.fields.kubernetesVersion;
    if (
      module === undefined ||
      given === undefined ||
      fallback === undefined ||
      fallback === 'Automatic' ||
      fallback === given
    )
      return;
    report(module.object.scope, 'spec.settings.kubernetesVersion', {
      message: `the Kubernetes version is set twice: ClusterConfiguration sets ${fallback}`,
      given,
    });
  },
);

const USUAL_BACKUP = '0 0 * * *';
const USUAL_DEFRAG = '0 1 * * *';

export const BACKUP_AND_DEFRAG_DIFFER = treeRule(
  {
    code: 'KV3411',
    level: 'warning',
    title: 'etcd is backed up and defragmented at the same time',
    explanation:
      'Both keep the disk busy, and a member does not answer while it defragments. (Backups use the local time of ' +
      'the controller, defragmentation uses UTC.)',
    fix: 'leave an hour between them',
    source: 'our own',
  },
  (tree, report) => {
    const module = controlPlane(tree);
    const { backup, defrag } = module?.settings.etcd ?? {};
    if (module?.object.release.has('etcdDefragmentation') !== true || backup?.enabled === false) return;
    // By default, Deckhouse defragments clusters with several etcd members.
    if (!(defrag?.enabled ?? mastersOf(tree)?.count !== 1)) return;
    const copied = backup?.cronSchedule ?? USUAL_BACKUP;
    const defragmented = defrag?.cronSchedule ?? USUAL_DEFRAG;
    if (!CronSchedule.areSame(copied, defragmented)) return;
    report(module.object.scope, 'spec.settings.etcd.defrag.cronSchedule', {
      message: 'etcd defragmentation has the same schedule as the etcd backup',
      given: defragmented,
    });
  },
);
