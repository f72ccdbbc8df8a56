import type { ClusterContext } from '../roles/cluster-context';
import { spread } from '../topology/spread';
import type { YandexZone } from './facts/zones';
import { UNNAMED_ZONES, YANDEX_ZONES } from './facts/zones';

/**
 * The zones in which a cluster has subnets. A host that leaves its zone needs the subnet there until it has moved.
 *
 * @param named The zones that the program sets.
 */
export function zonesOfNetwork(
  named: readonly YandexZone[] | undefined,
  deployed: ClusterContext['deployed'],
): readonly YandexZone[] {
  const taken = Object.values(deployed?.hosts ?? {}).flatMap(({ zone }) => zone ?? []);
  return sortZones([...(named ?? UNNAMED_ZONES), ...taken]);
}

/** The zones for the hosts of a cluster. If the program sets none, no host has to leave its zone. */
export function zonesOfHosts(
  named: readonly YandexZone[] | undefined,
  deployed: ClusterContext['deployed'],
): readonly YandexZone[] {
  return named === undefined ? zonesOfNetwork(named, deployed) : sortZones(named);
}

/** Sorts zones. Otherwise reordering the list would move masters away from their disks. */
function sortZones(zones: readonly string[]): readonly YandexZone[] {
  return YANDEX_ZONES.filter((zone) => zones.includes(zone));
}

/**
 * Assigns zones to hosts with the same role. A host that is already in one of the zones keeps it. Each other host gets
 * the zone with the fewest hosts, which is round-robin in a new cluster.
 *
 * @param names The hosts, in order.
 * @param deployed The cluster in the lock. Its zones may be unknown.
 */
export function assignZones(
  names: readonly string[],
  zones: readonly YandexZone[],
  deployed: ClusterContext['deployed'],
): ReadonlyMap<string, YandexZone> {
  return spread(names, zones, (name) => deployed?.hosts[name]?.zone);
}
