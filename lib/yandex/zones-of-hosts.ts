import type { ClusterRecord } from '../changes/lock/cluster-record';
import { spread } from '../topology/spread';
import type { YandexZone } from './facts/zones';
import { FULL_ZONE, NEW_ZONES, UNNAMED_ZONES, YANDEX_ZONES } from './facts/zones';
import type { YandexCloudProps } from './yandex-cloud-props';
import { isExisting } from './yandex-cloud-props';

/** Where a cluster is. */
export interface ClusterZones {
  /** The zone of each host, also of the workers that are leaving. */
  readonly ofHosts: ReadonlyMap<string, YandexZone>;
  /** The zones that need a subnet. A host that leaves its zone needs the subnet there until it has moved. */
  readonly ofNetwork: readonly YandexZone[];
}

/** The names of a cluster's hosts that have one role. */
export function hostNames(role: 'master' | 'worker', count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => `${role}-${i}`);
}

/**
 * Assigns zones to the hosts of a cluster. If the program sets no zones, no host leaves the zone that it has in the lock.
 *
 * @param masters The number of masters.
 */
export function planZones(props: YandexCloudProps, masters: number, deployed: ClusterRecord | undefined): ClusterZones {
  const zones = sortZones(props.zones ?? defaultZones(props, deployed));
  const open = zonesForNewHosts(props, zones, deployed);
  const count = props.workers?.count ?? 0;
  const recorded = Object.values(deployed?.hosts ?? {});
  const taken = recorded.flatMap(({ zone }) => zone ?? []);
  const formerWorkers = hostNames('worker', recorded.filter(({ role }) => role === 'worker').length);
  const ofHosts = new Map([
    ...(formerWorkers.length > count
      ? assignZones(formerWorkers, sortZones([...zones, ...taken]), open, deployed)
      : []),
    ...assignZones(hostNames('master', masters), zones, open, deployed),
    ...assignZones(hostNames('worker', count), zones, open, deployed),
  ]);
  return { ofHosts, ofNetwork: sortZones([...zones, ...taken, ...ofHosts.values()]) };
}

const SUBNET_ZONE = /^resource\/yandex_vpc_subnet\.\w+_ru_central1_[a-z] zone$/;

function defaultZones({ network }: YandexCloudProps, deployed: ClusterRecord | undefined): readonly string[] {
  if (deployed === undefined) {
    const open = isExisting(network)
      ? network.subnets.map(({ zone }) => zone).filter((zone) => zone !== FULL_ZONE)
      : [];
    return open.length > 0 ? open : NEW_ZONES;
  }
  const taken = Object.values(deployed.hosts).flatMap(({ zone }) => zone ?? []);
  if (taken.length === 0) return UNNAMED_ZONES;
  if (isExisting(network)) return [...network.subnets.map(({ zone }) => zone), ...taken];
  const subnets = Object.entries(deployed.fields).flatMap(([key, { value }]) =>
    SUBNET_ZONE.test(key) ? String(value) : [],
  );
  return [...(subnets.length > 0 ? subnets : UNNAMED_ZONES), ...taken];
}

/** A running cluster grows past the full zone. A new one that names it is rejected instead. */
function zonesForNewHosts(
  props: YandexCloudProps,
  zones: readonly YandexZone[],
  deployed: ClusterRecord | undefined,
): readonly YandexZone[] {
  if (deployed === undefined || !zones.includes(FULL_ZONE)) return zones;
  // Zones e and f get the same range of the network.
  const canAddZone = props.zones === undefined && !isExisting(props.network) && !zones.includes('ru-central1-f');
  const open = sortZones([...zones, ...(canAddZone ? NEW_ZONES : [])]).filter((zone) => zone !== FULL_ZONE);
  return open.length > 0 ? open : zones;
}

/** Sorts zones. Otherwise reordering the list would move masters away from their disks. */
function sortZones(zones: readonly string[]): readonly YandexZone[] {
  return YANDEX_ZONES.filter((zone) => zones.includes(zone));
}

/**
 * Assigns zones to hosts with the same role. A host that is already in one of `zones` keeps it. Each other host gets the
 * open zone with the fewest hosts, which is round-robin in a new cluster.
 */
function assignZones(
  names: readonly string[],
  zones: readonly YandexZone[],
  open: readonly YandexZone[],
  deployed: ClusterRecord | undefined,
): ReadonlyMap<string, YandexZone> {
  const kept = new Map(
    names.flatMap((name, i) => {
      const host = deployed?.hosts[name];
      // A lock without zones has its hosts round-robin.
      const zone = host && (host.zone === undefined ? zones[i % zones.length] : zones.find((one) => one === host.zone));
      return zone === undefined ? [] : [[name, zone] as const];
    }),
  );
  const movable = names.filter((name) => !kept.has(name) || open.includes(kept.get(name)!));
  return new Map([...kept, ...spread(movable, open, (name) => kept.get(name))]);
}
