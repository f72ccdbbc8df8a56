/** A host's location, as far as it is known. */
interface Place {
  readonly role: string;
  readonly address?: string | undefined;
  readonly zone?: string | undefined;
}

/** A host that the program places in another zone. */
export interface HostInOtherZone {
  readonly name: string;
  readonly role: string;
  /** Its zone in the lock. */
  readonly from: string;
  /** Its zone in the program. */
  readonly to: string;
  /** Its address in the new zone. */
  readonly address: string;
}

/**
 * The hosts that keep their role but must move to another zone.
 *
 * @param deployed The hosts in the lock.
 * @param wanted The hosts in the program.
 */
export function hostsInOtherZones(
  deployed: Readonly<Record<string, Place>>,
  wanted: Readonly<Record<string, Place>>,
): readonly HostInOtherZone[] {
  return Object.entries(deployed).flatMap(([name, { role, ...old }]): readonly HostInOtherZone[] => {
    const place = Object.hasOwn(wanted, name) ? wanted[name]! : { role: 'none' };
    const { zone, address } = place;
    if (place.role !== role || old.zone === undefined || zone === undefined || old.zone === zone) return [];
    // If the address is the same, the zone was only renamed.
    if (old.address === undefined || address === undefined || old.address === address) return [];
    return [{ name, role, from: old.zone, to: zone, address }];
  });
}
