import type { Change } from '../change';
import type { ClusterRecord } from '../lock/cluster-record';
import { withoutAbsent } from '../lock/object-keys';

interface Place {
  readonly address?: string;
  readonly zone?: string;
}

/**
 * Machines of the control plane that keep their addresses, and are said to be in another zone. No output has to differ for that, but what
 * the cluster survives does.
 */
export function zoneChanges(before: ClusterRecord, after: ClusterRecord): readonly Change[] {
  // Such a lock is older than the zones of these machines.
  if (before.route === undefined) return [];
  const were = placesOf(before);
  return [...placesOf(after)].flatMap(([subject, { address, zone }]): readonly Change[] => {
    const was = were.get(subject);
    if (address === undefined || was?.address !== address || was.zone === zone) return [];
    const values = withoutAbsent({ before: was.zone, after: zone });
    return [{ subject, property: 'zone', ...values, effect: 'in place', note: 'no machine moves' }];
  });
}

/** A record with the zones that some of these changes give to its machines. */
export function withZones(record: ClusterRecord, changes: readonly Change[]): ClusterRecord {
  const zones = new Map(changes.filter(({ property }) => property === 'zone').map((one) => [one.subject, one.after]));
  if (record.route === undefined) return record;
  const placed = <T extends Place>(subject: string, place: T): T =>
    zones.has(subject) ? withoutAbsent({ ...place, zone: zones.get(subject) }) : place;
  const { holders, etcdMembers } = record.route;
  return {
    ...record,
    hosts: Object.fromEntries(
      Object.entries(record.hosts).map(([name, host]) => [name, placed(`${host.role} ${name}`, host)]),
    ),
    route: withoutAbsent({
      ...record.route,
      holders: holders?.map((holder) => placed(`balancer ${holder.name}`, holder)),
      etcdMembers: etcdMembers?.map((member) => placed(`etcd member ${member.address}`, member)),
    }),
  };
}

function placesOf({ hosts, route = {} }: ClusterRecord): ReadonlyMap<string, Place> {
  const nodes = Object.entries(hosts).filter(([, { role }]) => role !== 'worker');
  const isOutside = ({ address }: Place): boolean => !nodes.some(([, node]) => node.address === address);
  return new Map<string, Place>([
    ...nodes.map(([name, host]) => [`${host.role} ${name}`, host] as const),
    ...(route.holders ?? []).filter(isOutside).map((holder) => [`balancer ${holder.name}`, holder] as const),
    ...(route.etcdMembers ?? []).filter(isOutside).map((member) => [`etcd member ${member.address}`, member] as const),
  ]);
}
