import type { IResolvable } from 'cdktf';

import { integer, list, object, optional, required, text } from '../../../core/schema/schema';
import { IPV4_FORM } from '../../../core/values/ip';
import { blocks, FLAG } from '../../../terraform/fields';
import { ID } from '../terms';

/** A DNS record for an address of a machine. */
export interface ComputeInstanceNetworkInterfaceDnsRecord {
  /** The full name, with a trailing dot. */
  readonly fqdn: string;
  /**
   * ID of the DNS zone.
   *
   * @default - the zone of the network
   */
  readonly dnsZoneId?: string;
  /**
   * Time to live, in seconds: 0 to 86400.
   *
   * @default - the default of the zone
   */
  readonly ttl?: number;
  /**
   * Whether to create a reverse record too.
   *
   * @default false
   */
  readonly ptr?: boolean | IResolvable;
}

/** A network interface of a machine. */
export interface ComputeInstanceNetworkInterface {
  /** ID of the subnet. It must be in the zone of the machine. */
  readonly subnetId: string;
  /**
   * Address in the subnet.
   *
   * @default - chosen by the cloud, and kept
   */
  readonly ipAddress?: string;
  /**
   * IDs of the security groups, at most 5.
   *
   * @default - the default group of the network
   */
  readonly securityGroupIds?: readonly string[];
  /**
   * Whether it has a public address.
   *
   * @default false
   */
  readonly nat?: boolean | IResolvable;
  /**
   * The public address, a reserved one.
   *
   * @default - any
   */
  readonly natIpAddress?: string;
  /**
   * Whether it has an IPv4 address.
   *
   * @default true
   */
  readonly ipv4?: boolean | IResolvable;
  /**
   * Whether it has an IPv6 address.
   *
   * @default - no
   */
  readonly ipv6?: boolean | IResolvable;
  /**
   * IPv6 address.
   *
   * @default - chosen by the cloud
   */
  readonly ipv6Address?: string;
  /**
   * Index of the interface. It has no effect when the machine is created.
   *
   * @default - its position in the list
   */
  readonly index?: number;
  /**
   * DNS records for the address.
   *
   * @default - none
   */
  readonly dnsRecord?: readonly ComputeInstanceNetworkInterfaceDnsRecord[] | IResolvable;
  /**
   * DNS records for the IPv6 address.
   *
   * @default - none
   */
  readonly ipv6DnsRecord?: readonly ComputeInstanceNetworkInterfaceDnsRecord[] | IResolvable;
  /**
   * DNS records for the public address.
   *
   * @default - none
   */
  readonly natDnsRecord?: readonly ComputeInstanceNetworkInterfaceDnsRecord[] | IResolvable;
}

/** A network interface in the cloud. */
export interface ComputeInstanceNetworkInterfaceOutputReference {
  /** Address of the interface. */
  readonly ipAddress: string;
  /** Public address of the interface. */
  readonly natIpAddress: string;
  /** MAC address of the interface. */
  readonly macAddress: string;
}

/** The network interfaces of a machine, by index. */
export interface ComputeInstanceNetworkInterfaceList {
  /** The interface with an index, starting at 0. */
  get(index: number): ComputeInstanceNetworkInterfaceOutputReference;
}

const ADDRESS = text(IPV4_FORM);

const DNS_RECORDS = blocks(
  object<ComputeInstanceNetworkInterfaceDnsRecord>({
    fqdn: required(text({ pattern: /^.+\.$/, form: 'a full name with a dot at its end' })),
    dnsZoneId: optional(ID),
    ttl: optional(integer({ min: 0, max: 86400, unit: 's' })),
    ptr: optional(FLAG),
  }),
);

export const NETWORK_INTERFACE = object<ComputeInstanceNetworkInterface>({
  subnetId: required(ID, { change: 'stops' }),
  ipAddress: optional(ADDRESS, { change: 'stops' }),
  securityGroupIds: optional(list(ID, { maxItems: 5 })),
  nat: optional(FLAG, { change: 'in place', platformDefault: 'false' }),
  natIpAddress: optional(ADDRESS, { change: 'in place' }),
  ipv4: optional(FLAG, { platformDefault: 'true' }),
  ipv6: optional(FLAG),
  ipv6Address: optional(ID),
  index: optional(integer({ min: 0 })),
  dnsRecord: optional(DNS_RECORDS),
  ipv6DnsRecord: optional(DNS_RECORDS),
  natDnsRecord: optional(DNS_RECORDS),
});
