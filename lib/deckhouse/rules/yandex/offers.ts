import type { YandexPlatform } from '../../../yandex/facts/platforms';
import { hasPlatform, sizeProblem, YANDEX_PLATFORMS } from '../../../yandex/facts/platforms';
import { FULL_ZONE } from '../../../yandex/facts/zones';
import type { YandexPermanentInstanceClass } from '../../kinds/dhctl/yandex-cluster-instance-class';
import type { YandexInstanceClassSpec } from '../../kinds/yandex-instance-class';
import { yandexConfiguration } from '../cluster-documents';
import type { RenderedObject } from '../engine/rendered-object';
import type { NodeGroupFields, RenderedTree } from '../engine/rendered-tree';
import type { Place } from '../engine/rule';
import { treeRule } from '../engine/rule';
import { cloudZones } from '../nodes/quorum';
import { yandexGroups } from './machines';
import { newZones, usedZones } from './zones';

// Whether Yandex Cloud can create the machines that dhctl and node groups request.

/** Machines of one size. */
interface Machines {
  /** The object that has their cores and memory. */
  readonly place: Place;
  /** The name of the object's processor platform field. */
  readonly platformField: string;
  readonly platform: string;
  readonly size: Pick<YandexPermanentInstanceClass, 'cores' | 'memory' | 'coreFraction'>;
  readonly zones: readonly string[];
}

const CLASS = 'YandexInstanceClass';

/** The groups that create machines in Yandex Cloud, with their zones if the program sets them. */
function groupsOf(tree: RenderedTree): readonly (readonly [RenderedObject<NodeGroupFields>, readonly string[]])[] {
  return tree.nodeGroups.flatMap((group) => {
    const { cloudInstances } = group.fields.spec;
    const isUsed = cloudInstances?.classReference.kind === CLASS && cloudInstances.maxPerZone > 0;
    return isUsed ? [[group, cloudInstances.zones ?? cloudZones(tree) ?? []] as const] : [];
  });
}

function machinesOfDhctl(tree: RenderedTree): readonly Machines[] {
  const document = yandexConfiguration(tree);
  if (document === undefined) return [];
  return yandexGroups(document.fields).map(({ property, zones, replicas, instanceClass }) => ({
    place: { scope: document.scope, property: `${property}.instanceClass` },
    platformField: 'platform',
    platform: instanceClass.platform ?? 'standard-v2',
    size: instanceClass,
    zones: usedZones(zones, document.fields.zones, document.release).toSorted().slice(0, replicas),
  }));
}

function machinesOfClasses(tree: RenderedTree): readonly Machines[] {
  const groups = groupsOf(tree);
  return (
    tree
      .own<{ readonly spec: YandexInstanceClassSpec }>(CLASS)
      // Machines with GPUs have other sizes.
      .filter(({ fields }) => (fields.spec.gpus ?? 0) === 0)
      .map(({ scope, name, fields: { spec } }) => ({
        place: { scope, property: 'spec' },
        platformField: 'platformID',
        platform: spec.platformID ?? 'standard-v3',
        size: spec,
        zones: groups.flatMap(([group, zones]) =>
          group.fields.spec.cloudInstances?.classReference.name === name ? zones : [],
        ),
      }))
  );
}

export const MACHINES_ARE_OFFERED = treeRule(
  {
    code: 'KV3610',
    level: 'error',
    advice: true,
    title: 'Yandex Cloud does not offer this machine',
    explanation:
      'Each CPU platform has certain numbers of cores and amounts of memory, and not every zone has every platform. Deckhouse ' +
      'accepts any, and then fails to create the machine.',
    fix: 'choose one of the allowed values, or another platform',
    source: 'the documentation of Yandex Compute Cloud',
  },
  (tree, report) => {
    for (const { place, platformField, platform, size, zones } of [
      ...machinesOfDhctl(tree),
      ...machinesOfClasses(tree),
    ]) {
      const zone = zones.find((one) => !hasPlatform(one, platform));
      if (zone !== undefined) {
        report(place.scope, `${place.property}.${platformField}`, {
          message: `the CPU platform ${platform} is not available in ${zone}`,
          given: `${platform} in ${zone}`,
          allowed: 'standard-v2 and later',
        });
      }
      // KV3607 and KV3608 report memory that is not a whole number of gigabytes.
      if (!YANDEX_PLATFORMS.includes(platform as YandexPlatform) || size.memory % 1024 !== 0) continue;
      const found = sizeProblem(platform as YandexPlatform, size.cores, size.memory / 1024, size.coreFraction ?? 100);
      if (found === undefined) continue;
      const { property, given, allowed } = found;
      report(place.scope, `${place.property}.${property}`, {
        message: `the CPU platform ${platform} does not offer this value of ${property}`,
        given,
        allowed,
      });
    }
  },
);

export const GROUPS_CAN_GROW = treeRule(
  {
    code: 'KV3633',
    level: 'error',
    advice: true,
    title: 'a node group would create machines in a zone that accepts no new machines',
    explanation: `The cloud creates no machines in ${FULL_ZONE}, so the group can neither grow nor replace a node there. This is an error for a cluster that the program is to install, and otherwise a warning.`,
    fix: 'set cloudInstances.zones to zones that accept machines',
    source: 'the status page of Yandex Cloud',
  },
  (tree, report) => {
    for (const [group, zones] of groupsOf(tree)) {
      if (group.fields.spec.nodeType !== 'CloudEphemeral' || !zones.includes(FULL_ZONE)) continue;
      report(group.scope, 'spec.cloudInstances.zones', {
        message: `the group has machines in ${FULL_ZONE}, which accepts no new machines`,
        given: zones.join(', '),
        allowed: newZones(tree.releaseOf(group)).join(', '),
      });
    }
  },
);
