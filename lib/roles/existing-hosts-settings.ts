import type { HostRole } from '../topology/host';
import { groupOf } from '../topology/host';
import type { PlannedHost } from './plans';

/** The settings of an existing host. */
export interface HostSettings {
  /** Its name. */
  readonly name: string;
  /** Its role in the cluster. */
  readonly role: HostRole;
  /** Its node group: its role, unless it has a `group`. */
  readonly group: string;
  /** Its IPv4 address. */
  readonly address: string;
  /** Its failure domain; undefined if it is unknown. */
  readonly zone: string | undefined;
  /** Its operating system, for example `Debian 13`; undefined if it is unknown. */
  readonly os: string | undefined;
}

/** The settings of `ExistingHosts`. */
export interface ExistingHostsSettings {
  /** The masters, the arbiter and the workers, in this order. */
  readonly hosts: readonly HostSettings[];
}

export function existingHostsSettings(hosts: readonly PlannedHost[]): ExistingHostsSettings {
  return {
    hosts: hosts.map((host) => ({
      name: host.name,
      role: host.role,
      group: groupOf(host),
      address: host.address.ifFixed!,
      zone: host.zone,
      os: host.machine?.os?.toString(),
    })),
  };
}
