import type { ClusterContext } from '../roles/cluster-context';
import { spread } from '../topology/spread';
import type { YandexZone } from './facts/zones';
import { UNNAMED_ZONES, YANDEX_ZONES } from './facts/zones';

/**
 * The zones in which a cluster has subnets. A host that leaves its zone needs the one there until it is gone.
 *
 * @param named Those that the program names.
 */
export function zonesOfNetwork(
  named: readonly YandexZone[] | undefined,
  deployed: ClusterContext['deployed'],
): readonly YandexZone[] {
  const taken = Object.values(deployed?.hosts ?? {}).flatMap(({ zone }) => zone ?? []);
  return inOrder([...(named ?? UNNAMED_ZONES), ...taken]);
}

/** The zones for the hosts of a cluster. Where the program names none, no host has to leave its zone. */
export function zonesOfHosts(
  named: readonly YandexZone[] | undefined,
  deployed: ClusterContext['deployed'],
): readonly YandexZone[] {
  return named === undefined ? zonesOfNetwork(named, deployed) : inOrder(named);
}

/** If the order of a list counted, masters would move away from their disks when somebody changes it. */
function inOrder(zones: readonly string[]): readonly YandexZone[] {
  return YANDEX_ZONES.filter((zone) => zones.includes(zone));
}

/**
 * Deals zones out to hosts with the same role. A host that has one of them keeps it. Each of the others gets the zone with the fewest hosts,
 * which is one zone at a time in a new cluster.
 *
 * @param names The hosts, in order.
 * @param deployed The cluster in the lock. One that an earlier version has written knows no zones.
 */
export function dealtZones(
  names: readonly string[],
  zones: readonly YandexZone[],
  deployed: ClusterContext['deployed'],
): ReadonlyMap<string, YandexZone> {
  return spread(names, zones, (name) => deployed?.hosts[name]?.zone);
}
