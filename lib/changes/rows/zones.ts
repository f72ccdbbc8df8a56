import { withoutAbsent } from '../../core/schema/fields-at';
import type { Comparison } from '../compare/platform-rules';
import { hostOfTarget } from '../compare/platform-rules';
import type { ClusterRecord } from '../lock/cluster-record';
import { isUnknown } from '../lock/unknown-parts';
import type { DraftRow, RowStart, Target } from '../target';
import { startHostRow, targetId } from '../target';

interface Location {
  readonly address?: string;
  readonly zone?: string;
}

/** The properties whose rows already report that a machine has moved. */
const LOCATION_PROPERTIES: readonly (string | undefined)[] = ['zone', 'hypervisor'];

/**
 * Rows for machines that keep their address but get another zone. Even if the output stays the same, the control plane
 * then survives different failures.
 *
 * @param reported Earlier rows. A machine that moves already has one.
 */
export function diffZones(
  { before, after, platforms }: Comparison,
  reported: readonly DraftRow[],
): readonly DraftRow[] {
  if (isUnknown(before, 'zones')) return [];
  const moves = reported.filter(({ property }) => LOCATION_PROPERTIES.includes(property));
  const movedHosts = new Set(moves.map(({ target }) => hostOfTarget(target, platforms)));
  const isLabeled = (host: string): boolean => platforms.some((platform) => platform.labelsZone?.(after, host));
  const oldLocations = new Map(
    listMachines(before, isLabeled).map(({ start, location }) => [targetId(start.target), location]),
  );
  return listMachines(after, isLabeled).flatMap(({ start, location: { address, zone } }): readonly DraftRow[] => {
    const { target } = start;
    const old = oldLocations.get(targetId(target));
    if (address === undefined || old?.address !== address || old.zone === zone) return [];
    if (target.type === 'host') {
      if (movedHosts.has(target.name) || before.hosts[target.name]?.role !== after.hosts[target.name]?.role) return [];
    }
    const values = withoutAbsent({ before: old.zone, after: zone });
    return [{ ...start, property: 'zone', ...values, effect: 'in place', note: 'no machine moves' }];
  });
}

/** Copies the zones of these rows into a record. */
export function withZones(record: ClusterRecord, rows: readonly DraftRow[]): ClusterRecord {
  if (record.route === undefined) return record;
  const zones = new Map(
    rows.filter(({ property }) => property === 'zone').map((row) => [targetId(row.target), row.after]),
  );
  const relabel = <T extends Location>(type: Target['type'], name: string, location: T): T => {
    const id = targetId({ type, name });
    return zones.has(id) ? withoutAbsent({ ...location, zone: zones.get(id) }) : location;
  };
  const { holders, etcdMembers } = record.route;
  return {
    ...record,
    hosts: Object.fromEntries(Object.entries(record.hosts).map(([name, host]) => [name, relabel('host', name, host)])),
    route: withoutAbsent({
      ...record.route,
      holders: holders?.map((holder) => relabel('balancer', holder.name, holder)),
      etcdMembers: etcdMembers?.map((member) => relabel('etcd member', String(member.address), member)),
    }),
  };
}

interface Machine {
  readonly start: RowStart;
  readonly location: Location;
}

/** The masters, the arbiter and labeled workers, and the balancers and etcd members that run on other machines. */
function listMachines({ hosts, route = {} }: ClusterRecord, isLabeled: (host: string) => boolean): readonly Machine[] {
  const nodes = Object.entries(hosts).filter(([name, { role }]) => role !== 'worker' || isLabeled(name));
  const isExternal = ({ address }: Location): boolean =>
    !nodes.some(([, node]) => node.role !== 'worker' && node.address === address);
  const external = (type: Target['type'], name: string, location: Location): Machine => ({
    start: { target: { type, name }, subject: `${type} ${name}` },
    location,
  });
  return [
    ...nodes.map(([name, host]) => ({ start: startHostRow(name, host.role), location: host })),
    ...(route.holders ?? []).filter(isExternal).map((holder) => external('balancer', holder.name, holder)),
    ...(route.etcdMembers ?? [])
      .filter(isExternal)
      .map((member) => external('etcd member', String(member.address), member)),
  ];
}
