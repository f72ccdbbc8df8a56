import { createHash } from 'node:crypto';

import { show } from '../../core/errors/format';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, withoutAbsent } from '../../core/schema/fields-at';
import type { YandexClusterConfigurationFields } from '../kinds/dhctl/yandex-cluster-configuration';
import type { NodeGroupCloudInstances } from '../kinds/node-group-instances';

/** The module whose settings, from version 2, replace YandexClusterConfiguration. */
export const YANDEX_MODULE = 'cloud-provider-yandex';

/** The fields of a machine in YandexClusterConfiguration, and their names in a YandexInstanceClass. */
const CLASS_FIELDS = Object.entries({
  cores: 'cores',
  coreFraction: 'coreFraction',
  memory: 'memory',
  imageID: 'imageID',
  platform: 'platformID',
  diskType: 'diskType',
  diskSizeGB: 'diskSizeGB',
  etcdDiskSizeGb: 'etcdDiskSizeGB',
  networkType: 'networkType',
  externalSubnetID: 'mainSubnet',
  additionalLabels: 'additionalLabels',
});

/** The two forms have different defaults, and another platform or disk type would stop or replace machines. */
const MACHINE_DEFAULTS = { platform: 'standard-v2', diskType: 'network-ssd', diskSizeGB: 50 };
const CLASS_DEFAULTS = { platformID: 'standard-v3', diskType: 'network-hdd', diskSizeGB: 50 };

/** Whether the ModuleConfig of Yandex Cloud has the settings that the migration writes. */
export function isMigratedModule(moduleConfig: unknown): boolean {
  return fieldAt(moduleConfig, 'spec', 'settings', 'nodes', 'parameters') !== undefined;
}

/** The name that the migration gives to a group's class. Deckhouse considers the migration done only if it exists. */
export function defaultClassName(group: string): string {
  return `${group}-${createHash('sha256').update(group).digest('hex').slice(0, 12)}`;
}

/** The name in a YandexInstanceClass of a field of `instanceClass`. Undefined if the migration puts it elsewhere. */
export function classFieldOf(field: string): string | undefined {
  return CLASS_FIELDS.find(([from]) => from === field)?.[1];
}

/** Converts an `instanceClass` of YandexClusterConfiguration to the spec of a YandexInstanceClass. */
export function toInstanceClassSpec(machine: object): Fields {
  const whole: Fields = { ...MACHINE_DEFAULTS, ...withoutAbsent(machine) };
  return withoutAbsent(Object.fromEntries(CLASS_FIELDS.map(([from, to]) => [to, whole[from]])));
}

/** Converts the spec of a YandexInstanceClass to an `instanceClass` of YandexClusterConfiguration. */
export function fromInstanceClassSpec(spec: Fields): Fields {
  // The API server adds `coreFraction: 100`, and the old form has no such field for masters.
  const coreFraction = spec.coreFraction === 100 ? undefined : spec.coreFraction;
  const networkType = spec.networkType === 'Standard' ? undefined : spec.networkType;
  const mainSubnet = spec.mainSubnet === '' ? undefined : spec.mainSubnet;
  const whole: Fields = { ...CLASS_DEFAULTS, ...spec, coreFraction, networkType, mainSubnet };
  return withoutAbsent(Object.fromEntries(CLASS_FIELDS.map(([to, from]) => [to, whole[from]])));
}

/** The values of a YandexInstanceClass that would stop or replace the machines of an `instanceClass`. */
export function diffMachine(machine: Fields, spec: Fields): readonly string[] {
  const shared = { coreFraction: 100, networkType: 'Standard', etcdDiskSizeGB: 10, mainSubnet: '' };
  const actual: Fields = { ...shared, ...CLASS_DEFAULTS, ...spec };
  return Object.entries({ ...shared, ...toInstanceClassSpec(machine) })
    .filter(([field, value]) => field !== 'additionalLabels' && actual[field] !== value)
    .map(([field, value]) => `${field} ${show(actual[field])} instead of ${show(value)}`);
}

/**
 * What the migration writes to the NodeGroup of each permanent group.
 *
 * @param classNames The classes that do not have the default name, by group.
 */
export function migratedInstances(
  { masterNodeGroup, nodeGroups = [], zones: clusterZones }: YandexClusterConfigurationFields,
  classNames: Readonly<Record<string, string>>,
): ReadonlyMap<string, NodeGroupCloudInstances> {
  return new Map(
    [{ ...masterNodeGroup, name: 'master' }, ...nodeGroups].map(({ name, replicas, zones }) => [
      name,
      withoutAbsent({
        classReference: {
          kind: 'YandexInstanceClass' as const,
          name: Object.hasOwn(classNames, name) ? classNames[name]! : defaultClassName(name),
        },
        // Despite their names, these are totals in a permanent group.
        minPerZone: replicas,
        maxPerZone: replicas,
        zones: [zones, clusterZones].find((list) => list !== undefined && list.length > 0),
      }),
    ]),
  );
}
