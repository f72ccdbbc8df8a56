/**
 * Spreads hosts with the same role over zones. A host that is already in one of the zones stays there. Each other host
 * gets the zone with the fewest hosts, which is round-robin in a new cluster.
 *
 * @param names The hosts, in order.
 * @param zones At least one.
 * @param zoneOf The zone that a host already has.
 */
export function spread<Zone extends string>(
  names: readonly string[],
  zones: readonly Zone[],
  zoneOf: (name: string) => string | undefined,
): ReadonlyMap<string, Zone> {
  const placed = new Map<string, Zone>();
  const counts = new Map(zones.map((zone) => [zone, 0]));
  const place = (name: string, zone: Zone): void => {
    placed.set(name, zone);
    counts.set(zone, counts.get(zone)! + 1);
  };
  for (const name of names) {
    const kept = zones.find((zone) => zone === zoneOf(name));
    if (kept !== undefined) place(name, kept);
  }
  for (const name of names.filter((one) => !placed.has(one))) {
    const emptiest = zones.reduce((fewest, zone) => (counts.get(zone)! < counts.get(fewest)! ? zone : fewest));
    place(name, emptiest);
  }
  return placed;
}
