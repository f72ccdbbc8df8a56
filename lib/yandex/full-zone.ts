import type { Construct, IConstruct } from 'constructs';

import type { RecordedHost } from '../changes/lock/cluster-record';
import { isAttached } from '../core/construct-path';
import { asWarning } from '../core/errors/finding-type';
import { Findings } from '../core/errors/findings';
import { onceFor } from '../core/once-for';
import type { ClusterContext } from '../roles/cluster-context';
import type { PlannedHost } from '../roles/plans';
import { CLOUD } from './codes';
import type { YandexZone } from './facts/zones';
import { FULL_ZONE, NEW_ZONES, zonesFix } from './facts/zones';

// The constructs of each program in a closed zone.
const residents = onceFor<IConstruct, Construct[]>(() => []);
// Stacks that belong to a cluster. The cluster itself reports the zones of their contents.
const spokenFor = new WeakSet<IConstruct>();

/** Warns, once per program, about something in a zone that accepts no new machines. No lock tells whether it exists already. */
export function checkZone(construct: Construct, zone: YandexZone, property: string): void {
  if (zone !== FULL_ZONE) return;
  const all = residents(construct.node.root);
  all.push(construct);
  Findings.of(construct).addCheck(() => {
    const there = all.filter((other) => isAttached(other) && !other.node.scopes.some((scope) => spokenFor.has(scope)));
    if (there[0] !== construct) return [];
    const more = there.length === 1 ? '' : `, and of ${there.length - 1} more`;
    const message = `${zone} accepts no new machines, but is the zone of ${construct.node.path}${more}`;
    return [{ type: asWarning(CLOUD.fullZone), scope: construct, details: { message, property, given: zone } }];
  });
}

/** Excludes a stack from `checkZone`, because its cluster reports those problems. */
export function excludeFromZoneCheck(stack: IConstruct): void {
  spokenFor.add(stack);
}

/**
 * Rejects a machine that would be created in the full zone, and warns about those that are there already.
 *
 * @param named The zones that the program sets.
 */
export function reportFullZone(
  { chart, deployed }: ClusterContext,
  machines: readonly { readonly host: PlannedHost }[],
  named: readonly YandexZone[] | undefined,
): void {
  const there = machines.filter(({ host }) => host.zone === FULL_ZONE).map(({ host }) => host.name);
  if (there.length === 0 && named?.includes(FULL_ZONE) !== true) return;
  const isThere = (host: RecordedHost | undefined): boolean =>
    host !== undefined && (host.zone ?? FULL_ZONE) === FULL_ZONE;
  const coming = there.filter((name) => !isThere(deployed?.hosts[name]));
  const subject = coming.length > 0 ? `${coming.join(', ')} would be created` : 'the cluster has machines';
  Findings.of(chart).report(coming.length > 0 ? CLOUD.fullZone : asWarning(CLOUD.fullZone), {
    message: `${subject} in ${FULL_ZONE}, which accepts no new machines`,
    property: 'infrastructure.zones',
    given: named?.join(', ') ?? 'no zones',
    fix: zonesFix(NEW_ZONES),
  });
}
