import { isDeepStrictEqual } from 'node:util';

import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import {
  defaultClassName,
  fromInstanceClassSpec,
  isMigratedModule,
  YANDEX_MODULE,
} from '../../deckhouse/dhctl/yandex-migration';
import { YANDEX_CLUSTER_CONFIGURATION_FIELDS } from '../../deckhouse/kinds/dhctl/yandex-cluster-configuration';
import { referenceTo } from '../../existing/secrets/secret-text';
import type { SourceObject } from '../../existing/source-object';
import type { Machines } from './deckhouse-hosts';
import type { Draft } from './draft';
import { IncompleteClusterError, unlessEmpty } from './draft';
import { newOf } from './expression';

const KEY_VARIABLE = 'YC_SERVICE_ACCOUNT_KEY';
const IN_PROPS = 'DhctlYandexCloud describes the machines, and its runbooks change this object';

/** Whether the input is a cluster whose masters are in Yandex Cloud, in the form that the migration of 1.78 leaves. */
export function isMigratedYandex(draft: Draft): boolean {
  return (
    isMigratedModule(find(draft, `ModuleConfig/${YANDEX_MODULE}`)?.value) &&
    isPermanent(find(draft, 'NodeGroup/master'))
  );
}

/**
 * Converts the module's settings, the permanent groups and their classes to a `DhctlYandexCloud`.
 *
 * @throws IncompleteClusterError if the input lacks the class or the size of a group.
 */
export function migratedYandexMachines(draft: Draft, prefix: unknown): Machines {
  const module = find(draft, `ModuleConfig/${YANDEX_MODULE}`)!;
  const settings = fieldsAt(draft.redacted(module), 'spec', 'settings');
  const parameters = withoutUnset(fieldsAt(settings, 'nodes', 'parameters'));
  const permanent = draft.open.filter(isPermanent);
  const groups = permanent.map((group) => importGroup(draft, group, parameters));
  const { replicas, zones, instanceClass } = groups.find(({ name }) => name === 'master')!;
  const renamed = permanent.filter((group) => classNameOf(group) !== defaultClassName(group.name));

  draft.leaveOut(module, IN_PROPS);
  const former = find(draft, 'YandexClusterConfiguration');
  if (former !== undefined) draft.leaveOut(former, 'the migration has replaced it');
  draft.warn(
    `${module.identity} and the classes of the permanent groups are not in the manifests. Do not let GitOps prune them.`,
  );
  draft.variables.set(KEY_VARIABLE, `the key "secret" of Secret/d8-${YANDEX_MODULE}/d8-credentials`);
  const infrastructure = newOf('DhctlYandexCloud', {
    migrated: true,
    instanceClassNames: unlessEmpty(Object.fromEntries(renamed.map((group) => [group.name, classNameOf(group)]))),
    cloudID: fieldAt(settings, 'provider', 'parameters', 'cloudID'),
    folderID: fieldAt(settings, 'provider', 'parameters', 'folderID'),
    serviceAccountJSON: referenceTo(KEY_VARIABLE),
    prefix: prefix ?? fieldAt(find(draft, 'ModuleConfig/global')?.value, 'spec', 'settings', 'prefix'),
    ...Object.fromEntries(
      Object.entries(parameters).filter(([key]) => Object.hasOwn(YANDEX_CLUSTER_CONFIGURATION_FIELDS, key)),
    ),
    masters: { zones, instanceClass },
    nodeGroups: unlessEmpty(groups.filter(({ name }) => name !== 'master')),
  });
  return { replicas, infrastructure };
}

/** A group as an entry of `nodeGroups`. */
function importGroup(draft: Draft, group: SourceObject, parameters: Fields): Fields {
  const { name } = group;
  const { cloudInstances, nodeTemplate } = fieldsAt(draft.take(group), 'spec');
  const identity = `YandexInstanceClass/${classNameOf(group)}`;
  const instanceClass = find(draft, identity);
  if (instanceClass === undefined)
    throw new IncompleteClusterError(`${group.identity} needs ${identity}: add it to the input`);
  draft.leaveOut(instanceClass, IN_PROPS);
  const described = cloudInstances ?? formerGroup(draft, name);
  const usedZones = new Set(nodesIn(draft, name).flatMap((node) => labelOf(node, 'topology.kubernetes.io/zone') ?? []));
  const zones = described === undefined ? unlessEmpty([...usedZones].sort()) : fieldAt(described, 'zones');
  const spec = fieldsAt(draft.redacted(instanceClass), 'spec');
  return {
    name,
    replicas: sizeOf(draft, group),
    zones: isDeepStrictEqual(zones, parameters.zones) ? undefined : zones,
    nodeTemplate,
    instanceClass: {
      ...fromInstanceClassSpec(spec),
      externalIPAddresses: fieldAt(parameters, 'externalIPAddresses', name),
      externalSubnetIDs:
        fieldAt(parameters, 'externalSubnetIDs', name) ?? unlessEmpty(itemsAt(spec, 'additionalSubnets')),
    },
  };
}

/** A manifest of kvorum 0.4.0 erases the count of a group. Then the old document or the Nodes still have it. */
function sizeOf(draft: Draft, { name, identity, value }: SourceObject): number {
  const count = fieldAt(value, 'spec', 'cloudInstances', 'minPerZone');
  const former = fieldAt(formerGroup(draft, name), 'replicas');
  if (typeof count === 'number' && typeof former === 'number' && count !== former) {
    draft.warn(
      `${identity} has a count of ${count}, but YandexClusterConfiguration has ${former}, which dhctl may prefer. Make them equal.`,
    );
  }
  const size = count ?? former ?? unlessEmpty(nodesIn(draft, name))?.length;
  if (typeof size === 'number') return size;
  throw new IncompleteClusterError(
    `${identity} has no cloudInstances, so its size is unknown: add its Nodes to the input`,
  );
}

function nodesIn({ input }: Draft, group: string): readonly SourceObject[] {
  return input.objects.filter(
    (object) => object.kind === 'Node' && labelOf(object, 'node.deckhouse.io/group') === group,
  );
}

function labelOf({ value }: SourceObject, key: string): string | undefined {
  return stringAt(value, 'metadata', 'labels', key);
}

function formerGroup(draft: Draft, name: string): unknown {
  const document = find(draft, 'YandexClusterConfiguration')?.value;
  if (name === 'master') return fieldAt(document, 'masterNodeGroup');
  return itemsAt(document, 'nodeGroups').find((group) => fieldAt(group, 'name') === name);
}

/** The migration writes an empty section for each one that the old document lacks. */
function withoutUnset(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).flatMap(([key, value]) => {
      const kept = isPlain(value) ? unlessEmpty(withoutUnset(value)) : value;
      return kept === undefined ? [] : [[key, kept]];
    }),
  );
}

function classNameOf({ name, value }: SourceObject): string {
  return stringAt(value, 'spec', 'cloudInstances', 'classReference', 'name') ?? defaultClassName(name);
}

function isPermanent(object: SourceObject | undefined): boolean {
  return object?.kind === 'NodeGroup' && fieldAt(object.value, 'spec', 'nodeType') === 'CloudPermanent';
}

function find(draft: Draft, identity: string): SourceObject | undefined {
  return draft.input.inventory.find('deckhouse.io', identity);
}
