import type { Construct, IConstruct } from 'constructs';

import { isAttached } from '../core/construct-path';
import type { Finding } from '../core/errors/finding';
import { Findings } from '../core/errors/findings';
import { onceFor } from '../core/once-for';
import { markedClusterOf } from '../topology/cluster-mark';
import { quorumOf } from '../topology/quorum';
import { CLOUD } from './codes';
import type { MasterInstanceProps } from './machine-props';

/** A master and its props. */
interface Master {
  readonly construct: Construct;
  readonly props: MasterInstanceProps;
}

// The masters of all clusters in a program. They are in separate stacks, which have no references to each other.
const clustersOf = onceFor<IConstruct, Map<IConstruct | string, Master[]>>(() => new Map());

const MOST_IN_GROUP = 5;

/** Registers a master to be checked together with the other masters of its cluster, once the whole program is known. */
export function checkMasters(construct: Construct, props: MasterInstanceProps): void {
  const clusters = clustersOf(construct.node.root);
  // Two `MultiMasterCluster`s may have one name in different folders. In one folder, the app reports the name.
  const masters = clusters.getOrInsert(markedClusterOf(construct) ?? props.cluster, []);
  masters.push({ construct, props });
  Findings.of(construct).addCheck(() => {
    const there = masters.filter((master) => isAttached(master.construct));
    // Report each finding only once.
    return there[0]?.construct === construct ? findingsOf(there) : [];
  });
}

function findingsOf(masters: readonly Master[]): readonly Finding[] {
  return [
    ...(['host', 'address'] as const).flatMap((property) => twinFindings(masters, property)),
    ...zoneFindings(masters),
    ...groupFindings(masters),
    ...replacingFindings(masters),
  ];
}

function twinFindings(masters: readonly Master[], property: 'host' | 'address'): readonly Finding[] {
  const first = new Map<string, Master>();
  return masters.flatMap((master) => {
    const given = master.props[property];
    const twin = first.get(given);
    if (twin === undefined) {
      first.set(given, master);
      return [];
    }
    const message = `${twin.construct.node.path} has the same ${property === 'host' ? 'name' : 'address'}`;
    return [{ type: CLOUD.sameMaster, scope: master.construct, details: { message, property, given } }];
  });
}

function zoneFindings(masters: readonly Master[]): readonly Finding[] {
  if (masters.length < 3) return [];
  const zones = countBy(masters, ({ props }) => props.subnet.zone);
  return [...zones].flatMap(([zone, count]) => {
    const left = masters.length - count;
    if (left >= quorumOf(masters.length)) return [];
    const message = `if ${zone} fails, only ${left} of ${masters.length} masters are left, which is not a quorum`;
    const allowed = `at least ${quorumOf(masters.length)} are needed`;
    const scope = masters.find(({ props }) => props.subnet.zone === zone)!.construct;
    return [{ type: CLOUD.quorumInZone, scope, details: { message, allowed, property: 'subnet' } }];
  });
}

function groupFindings(masters: readonly Master[]): readonly Finding[] {
  const grouped = masters.filter(({ props }) => props.placementGroupId !== undefined);
  const groups = countBy(grouped, ({ props }) => props.placementGroupId!);
  return [...groups].flatMap(([id, count]) => {
    if (count <= MOST_IN_GROUP) return [];
    const scope = grouped.filter(({ props }) => props.placementGroupId === id)[MOST_IN_GROUP]!.construct;
    const message = `the group has ${count} masters, more than the cloud allows in a placement group`;
    const allowed = `at most ${MOST_IN_GROUP}`;
    return [{ type: CLOUD.spreadGroup, scope, details: { message, allowed, property: 'placementGroupId' } }];
  });
}

function replacingFindings(masters: readonly Master[]): readonly Finding[] {
  const [, second] = masters.filter(({ props }) => props.replacing === true);
  if (second === undefined) return [];
  const hosts = masters.filter(({ props }) => props.replacing === true).map(({ props }) => props.host);
  const details = {
    message: `${hosts.join(' and ')} are to be replaced at the same time`,
    property: 'replacing',
    allowed: 'one of them',
  };
  return [{ type: CLOUD.twoReplaced, scope: second.construct, details }];
}

function countBy<T>(items: readonly T[], keyOf: (item: T) => string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const item of items) counts.set(keyOf(item), (counts.get(keyOf(item)) ?? 0) + 1);
  return counts;
}
