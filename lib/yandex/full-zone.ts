import type { Construct, IConstruct } from 'constructs';

import { isAttached } from '../core/construct-path';
import type { FindingDetails } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import { onceFor } from '../core/once-for';
import { CLOUD } from './codes';
import type { YandexZone } from './facts/zones';
import { FULL_ZONE, NEW_ZONES, zonesFix } from './facts/zones';

// The constructs of each program in a closed zone.
const residents = onceFor<IConstruct, Construct[]>(() => []);
// Stacks that belong to a cluster. The cluster itself reports the zones of their contents.
const spokenFor = new WeakSet<IConstruct>();

/** Reports, once per program, that something is created in a zone that accepts no new machines. */
export function checkZone(construct: Construct, zone: YandexZone, property: string): void {
  if (zone !== FULL_ZONE) return;
  const all = residents(construct.node.root);
  all.push(construct);
  Findings.of(construct).addCheck(() => {
    const there = all.filter((other) => isAttached(other) && !other.node.scopes.some((scope) => spokenFor.has(scope)));
    if (there[0] !== construct) return [];
    const more = there.length === 1 ? '' : `, and of ${there.length - 1} more`;
    const message = `${zone} accepts no new machines, but is the zone of ${construct.node.path}${more}`;
    return [{ type: CLOUD.fullZone, scope: construct, details: { message, property, given: zone } }];
  });
}

/** Excludes a stack from `checkZone`, because its cluster reports those problems. */
export function excludeFromZoneCheck(stack: IConstruct): void {
  spokenFor.add(stack);
}

/**
 * Returns advice about a cluster's zones; undefined if all of them accept new machines.
 *
 * @param used The zones of its machines.
 * @param named The zones that the program sets.
 */
export function zoneAdvice(
  used: readonly (string | undefined)[],
  named: readonly string[] | undefined,
): FindingDetails | undefined {
  if (!used.includes(FULL_ZONE)) return undefined;
  return {
    message: `the cluster has machines in ${FULL_ZONE}, which accepts no new machines`,
    property: 'infrastructure.zones',
    given: named?.join(', ') ?? 'no zones',
    fix: zonesFix(NEW_ZONES),
  };
}
