import type { IConstruct } from 'constructs';

import type { RecordedField } from '../../changes/lock/cluster-record';
import { storedRuntimeObstacle } from '../../changes/lock/stored-values';
import { onceFor } from '../../core/once-for';
import { fieldAt, fieldsAt } from '../../core/schema/fields-at';
import type { GuardedField } from '../../core/schema/guarded-fields';
import { guardedPaths, listGuardedFields } from '../../core/schema/guarded-fields';
import type { ObjectSchema } from '../../core/schema/schema';
import { isPlain } from '../../core/schema/type-guards';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ClusterContext } from '../../roles/cluster-context';
import type { ClusterDescription } from '../../roles/cluster-description';
import { constructsOf } from '../../topology/cluster-mark';
import { DhctlDocument } from '../dhctl/dhctl-document';
import { machineZones } from '../dhctl/machine-zones';
import { ALL_KINDS } from '../kinds';
import { CLUSTER_CONFIGURATION } from '../kinds/dhctl/cluster-configuration';
import type { FieldValues, KindTable } from '../kinds/kind';
import { rootShape, secretSchema } from '../kinds/kind';
import { MODULE_CONFIG } from '../kinds/module-config';
import { ARBITER } from '../nodes/arbiter';
import type { DeckhouseRelease } from '../release';
import { PlatformObject } from '../resources/platform-object';
import { RAW_SETTINGS } from '../settings/raw';
import { PROXY_URLS, proxyFields } from './proxy-fields';

/** A field that Deckhouse acts on immediately, so only a runbook may change it. */
interface HeldField {
  readonly runbook: string;
  readonly object: string;
  readonly property: string;
}

const HELD: readonly HeldField[] = [
  // Deckhouse automatically cleans up nodes above the count, without checking that the others are healthy.
  { runbook: 'scale-masters', object: 'NodeGroup/master', property: 'spec.staticInstances' },
  { runbook: 'scale-masters', object: 'NodeGroup/master', property: 'spec.nodeTemplate.labels' },
  // In a migrated cloud, the hourly converge acts on these.
  { runbook: 'scale-masters', object: 'NodeGroup/master', property: 'spec.cloudInstances.minPerZone' },
  { runbook: 'scale-masters', object: 'NodeGroup/master', property: 'spec.cloudInstances.maxPerZone' },
  { runbook: 'rebuild-masters', object: 'NodeGroup/master', property: 'spec.cloudInstances.zones' },
  // High availability must stay on while masters are removed.
  { runbook: 'scale-masters', object: 'ModuleConfig/global', property: 'spec.settings.highAvailability' },
  {
    runbook: 'upgrade-kubernetes',
    object: 'ModuleConfig/control-plane-manager',
    property: 'spec.settings.kubernetesVersion',
  },
];

/**
 * Describes a Deckhouse cluster: its release, the values that cannot simply be changed once it runs, and the values
 * that only runbooks may change.
 *
 * @param masters The names of the masters and the arbiter. A StaticInstance belongs to one of them if its name or the
 * group's labels match.
 */
export function describeCluster(
  { chart }: ClusterContext,
  release: DeckhouseRelease,
  masters: readonly string[],
): ClusterDescription {
  return { ...describeObjects(constructsOf(chart), release, masters), route: { nodeLocal: true } };
}

/**
 * Describes the Deckhouse objects and dhctl documents among some constructs.
 *
 * @param release Its default Kubernetes version matters only with a ClusterConfiguration.
 */
export function describeObjects(
  constructs: readonly IConstruct[],
  release: Pick<DeckhouseRelease, 'version'> & Partial<DeckhouseRelease>,
  masters: readonly string[] = [],
): ClusterDescription {
  const held: Record<string, Record<string, unknown>> = {};
  const objects = constructs.filter(isOwn);
  const documents = new Map(objects.map((object) => [recordedObjectKey(object), object._document()]));
  const isOnLts = fieldAt(documents.get('ModuleConfig/deckhouse'), 'spec', 'settings', 'releaseChannel') === 'LTS';
  const fields: Record<string, RecordedField> = {
    release: { value: release.version, change: isOnLts ? 'upgrades Deckhouse on LTS' : 'upgrades Deckhouse' },
  };
  for (const object of objects) {
    const identity = recordedObjectKey(object);
    for (const { property, value, change } of object._guardedFields()) {
      const obstacle = property === 'spec.cri.type' ? runtimeObstacle(identity, documents) : undefined;
      fields[`${identity} ${property}`] = { value, change, ...(obstacle === undefined ? {} : { obstacle }) };
    }
    if (identity === 'ClusterConfiguration' && DhctlDocument.isDhctlDocument(object)) {
      Object.assign(fields, proxyFields(object));
    }
  }
  const cluster = documents.get('ClusterConfiguration');
  const yandex = documents.get('YandexClusterConfiguration');
  const manager = fieldsAt(documents.get('ModuleConfig/control-plane-manager'), 'spec', 'settings');
  // Networks set in control-plane-manager are recorded under their ClusterConfiguration keys, so that moving a value
  // there does not show as a change.
  for (const { property, value, change } of listGuardedFields(
    rootShape(CLUSTER_CONFIGURATION),
    manager.network,
    'unknown',
  )) {
    fields[`ClusterConfiguration ${property}`] = { value, change };
  }
  const prefix = fieldAt(cluster, 'cloud', 'prefix');
  if (yandex !== undefined && typeof prefix === 'string') Object.assign(fields, machineZones(prefix, yandex));
  const hold = (runbook: string, key: string, value: unknown): void => {
    if (value !== undefined) (held[runbook] ??= {})[key] = value;
  };
  for (const { runbook, object, property } of HELD) {
    hold(runbook, `${object} ${property}`, fieldAt(documents.get(object), ...property.split('.')));
  }
  // The arbiter label gives a node an etcd member, which remains when the group is deleted.
  hold('scale-masters', `NodeGroup/${ARBITER}`, documents.get(`NodeGroup/${ARBITER}`));
  const labels = masterLabels(documents.get('NodeGroup/master'));
  for (const [identity, document] of documents) {
    const [kind, name = ''] = identity.split('/');
    if (isModuleSettings(identity, document)) hold('upgrade-deckhouse', identity, document);
    // Deckhouse cleans up machines that exceed their group's count.
    const type = fieldAt(document, 'spec', 'nodeType');
    const isStatic = type === 'Static' || type === 'CloudStatic';
    if (isStatic && name !== 'master' && name !== ARBITER) hold('remove-nodes', identity, document);
    if (kind !== 'StaticInstance') continue;
    const isMaster = masters.includes(name) || hasLabels(document, labels);
    hold(isMaster ? 'scale-masters' : 'remove-nodes', identity, document);
  }
  const chosen = manager.kubernetesVersion ?? fieldAt(cluster, 'kubernetesVersion');
  const isNamed = typeof chosen === 'string' && chosen.startsWith('1.');
  // The default version is unknown for a release that the library does not support.
  const kubernetes = isNamed
    ? chosen
    : release.isNewerThanKnown === true || cluster === undefined
      ? undefined
      : release.defaultKubernetesVersion;
  return {
    version: release.version,
    ...(kubernetes === undefined ? {} : { kubernetes }),
    fields,
    held,
    tracked: trackedFields([...documents.keys()]),
  };
}

const pathsOfKind = onceFor((table: KindTable) =>
  guardedPaths(rootShape(table), table.change).map((path) => PROXY_URLS.find((url) => path === `!${url}`) ?? path),
);
const pathsOfModule = onceFor((shape: ObjectSchema) => guardedPaths(shape));

/**
 * The fields for which the schemas define a change effect, whether or not the cluster sets them.
 *
 * @param kinds The kinds of the cluster's documents. A cloud with an open schema is listed only if the cluster uses it.
 */
function trackedFields(kinds: readonly string[]): NonNullable<ClusterDescription['tracked']> {
  const tables = ALL_KINDS.filter(({ kind, isOpen }) => isOpen !== true || kinds.includes(kind));
  return Object.fromEntries(
    [
      ...tables.map((table) => [table.kind, pathsOfKind(table)] as const),
      ...Object.keys(RAW_SETTINGS).map(
        (name) => [`ModuleConfig/${name}`, pathsOfModule(secretSchema(MODULE_CONFIG, name))] as const,
      ),
      ['release', ['*']] as const,
      ['master', ['zone']] as const,
      ['node', ['zone']] as const,
    ].filter(([, paths]) => paths.length > 0),
  );
}

/**
 * Whether an object holds module settings, whose new format an older release cannot read. The `deckhouse` module is
 * excluded: it selects the channel that delivers the new release, so its settings cannot wait for that release.
 */
function isModuleSettings(identity: string, document: unknown): boolean {
  const isMeant = identity.startsWith('ModuleConfig/') && identity !== 'ModuleConfig/deckhouse';
  return isMeant && !hasPlaceholder(JSON.stringify(document));
}

interface Described {
  /** @internal */
  readonly _document: () => FieldValues;
  /** @internal */
  readonly _guardedFields: () => readonly GuardedField[];
}

function isOwn(construct: IConstruct): construct is IConstruct & Described {
  return PlatformObject.isPlatformObject(construct) || DhctlDocument.isDhctlDocument(construct);
}

function recordedObjectKey(object: IConstruct): string {
  const { kind, name } = object as unknown as { readonly kind: string; readonly name?: string };
  return name === undefined ? kind : `${kind}/${name}`;
}

/** The labels by which the master group selects its machines. */
function masterLabels(group: unknown): Readonly<Record<string, unknown>> {
  return fieldsAt(group, 'spec', 'staticInstances', 'labelSelector', 'matchLabels');
}

function hasLabels(document: unknown, labels: Readonly<Record<string, unknown>>): boolean {
  const own = fieldAt(document, 'metadata', 'labels');
  const wanted = Object.entries(labels);
  return wanted.length > 0 && isPlain(own) && wanted.every(([key, value]) => own[key] === value);
}

/** The folders from which containerd v1 and v2 read custom configuration. */
const OWN_CONFIGURATION = /\/etc\/containerd\/conf2?\.d\b/;

/**
 * Why Deckhouse rejects a runtime change for a group: a NodeGroupConfiguration writes files for the current runtime,
 * and nodes with such files keep their runtime. Undefined if nothing blocks the change.
 *
 * @param group The group's identity, such as `NodeGroup/worker`.
 * @param documents The cluster's objects by identity.
 */
function runtimeObstacle(group: string, documents: ReadonlyMap<string, FieldValues>): string | undefined {
  const name = group.slice(group.indexOf('/') + 1);
  for (const [identity, { spec }] of documents) {
    if (!identity.startsWith('NodeGroupConfiguration/') || !isPlain(spec)) continue;
    const { nodeGroups, content } = spec;
    const isMeant = Array.isArray(nodeGroups) && nodeGroups.some((one) => one === name || one === '*');
    const [folder] = OWN_CONFIGURATION.exec(String(content)) ?? [];
    if (!isMeant || folder === undefined) continue;
    return storedRuntimeObstacle(identity.slice(identity.indexOf('/') + 1), folder);
  }
  return undefined;
}
