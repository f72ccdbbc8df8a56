import { findClosest } from '../../../core/errors/format';
import type { MachineSize } from '../../../yandex/facts/platforms';
import {
  GPU_PLATFORMS,
  hasGpus,
  isHighFrequency,
  isKnownPlatform,
  sizeProblem,
  YANDEX_PLATFORMS,
  zoneProblem,
} from '../../../yandex/facts/platforms';
import { FULL_ZONE } from '../../../yandex/facts/zones';
import type { YandexInstanceClassSpec } from '../../kinds/yandex-instance-class';
import { yandexConfiguration } from '../cluster-documents';
import type { RenderedObject } from '../engine/rendered-object';
import type { NodeGroupFields, RenderedTree } from '../engine/rendered-tree';
import type { Place } from '../engine/rule';
import { treeRule } from '../engine/rule';
import { cloudZones } from '../nodes/quorum';
import { isInGigabytes, yandexGroups } from './machines';
import { newZones, usedZones } from './zones';

// Whether Yandex Cloud can create the machines that dhctl and node groups request.

/** Machines of one size. */
interface Machines {
  /** The object that has their cores and memory. */
  readonly place: Place;
  /** The name of the object's processor platform field. */
  readonly platformField: string;
  readonly platform: string;
  /** Its memory is in MB. */
  readonly size: MachineSize;
  readonly zones: readonly string[];
  /** False if no group creates any. */
  readonly isUsed: boolean;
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
    isUsed: replicas > 0,
  }));
}

function machinesOfClasses(tree: RenderedTree): readonly Machines[] {
  const groups = groupsOf(tree);
  return tree.own<{ readonly spec: YandexInstanceClassSpec }>(CLASS).map(({ scope, name, fields: { spec } }) => {
    const users = groups.filter(([group]) => group.fields.spec.cloudInstances?.classReference.name === name);
    return {
      place: { scope, property: 'spec' },
      platformField: 'platformID',
      platform: spec.platformID ?? 'standard-v3',
      size: spec,
      zones: users.flatMap(([, zones]) => zones),
      isUsed: users.length > 0,
    };
  });
}

function allMachines(tree: RenderedTree): readonly Machines[] {
  return [...machinesOfDhctl(tree), ...machinesOfClasses(tree)];
}

export const MACHINES_ARE_OFFERED = treeRule(
  {
    code: 'KV3610',
    level: 'error',
    advice: true,
    title: 'Yandex Cloud does not offer this machine',
    explanation:
      'Each platform has certain numbers of cores and GPUs and amounts of memory, and not every zone has every platform. Deckhouse ' +
      'accepts any, and then fails to create the machine.',
    fix: 'choose one of the allowed values, or another platform',
    source: 'the documentation of Yandex Compute Cloud',
  },
  (tree, report) => {
    for (const { place, platformField, platform, size, zones } of allMachines(tree)) {
      const missing = zones.map((zone) => zoneProblem(zone, platform)).find((found) => found !== undefined);
      if (missing !== undefined) {
        const message = `the platform ${platform} is not available in every zone of the machines`;
        report(place.scope, `${place.property}.${platformField}`, { message, ...missing });
      }
      if (isInGigabytes(size.memory)) {
        report(place.scope, `${place.property}.memory`, {
          message: 'no machine has so little memory',
          given: `${size.memory} MB`,
          fix: `memory is in MB here, not in GB: write ${size.memory * 1024}`,
        });
      }
      // KV3607 and KV3608 report other memory that is not a whole number of gigabytes.
      if (!isKnownPlatform(platform) || size.memory % 1024 !== 0) continue;
      const found = sizeProblem(platform, { ...size, memory: size.memory / 1024 });
      if (found === undefined) continue;
      const { property, given, allowed } = found;
      report(place.scope, `${place.property}.${property}`, {
        message: `the platform ${platform} does not offer this value of ${property}`,
        given,
        allowed,
      });
    }
  },
);

export const PLATFORMS_ARE_KNOWN = treeRule(
  {
    code: 'KV3634',
    level: 'warning',
    title: 'the library does not know this Yandex Cloud platform',
    explanation:
      'Deckhouse accepts any name, and fails to create the machine if the cloud has no such platform. The size of the ' +
      'machine is not checked.',
    fix: 'correct the name, or acknowledge this if the platform is new',
    source: 'the documentation of Yandex Compute Cloud',
  },
  (tree, report) => {
    const known = [...YANDEX_PLATFORMS, ...GPU_PLATFORMS];
    for (const { place, platformField, platform } of allMachines(tree)) {
      if (isKnownPlatform(platform)) continue;
      const guess = findClosest(platform, known);
      report(place.scope, `${place.property}.${platformField}`, {
        message: `the platform is unknown${guess === undefined ? '' : `; did you mean ${guess}?`}`,
        given: platform,
        allowed: known.join(', '),
      });
    }
  },
);

export const PLATFORMS_HAVE_A_QUOTA = treeRule(
  {
    code: 'KV3635',
    level: 'warning',
    title: 'the machines need a quota that is 0 in a new cloud',
    explanation:
      'GPUs and the cores of the `highfreq` platforms have quotas of their own. Until these are raised, the cloud ' +
      'creates no such machine.',
    fix: 'have the quota raised in the cloud console, and acknowledge this',
    source: 'the quotas of Yandex Compute Cloud',
  },
  (tree, report) => {
    for (const { place, platformField, platform, isUsed } of allMachines(tree)) {
      if (!isUsed || !(hasGpus(platform) || isHighFrequency(platform))) continue;
      report(place.scope, `${place.property}.${platformField}`, {
        message: `${hasGpus(platform) ? 'the GPUs' : 'the compute-optimized cores'} of ${platform} have their own quota`,
        given: platform,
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
