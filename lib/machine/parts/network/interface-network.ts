import type { NetworkDevice } from './network-device';

/** A route to a network that is not reached through the default gateway. */
export interface NetworkRoute {
  /** The network, for example 10.20.0.0/16. */
  readonly to: string;
  /**
   * The router.
   *
   * @default - none: hosts in the network are reached directly
   */
  readonly via?: string;
  /**
   * Among several routes to a network, the one with the lowest metric is used.
   *
   * @default - the default of the network service
   */
  readonly metric?: number;
}

/** Props of `HostNetwork`. */
export interface HostNetworkProps {
  /**
   * The interface, by its MAC address. Interface names can change with the kernel and the slot.
   *
   * @default - `interfaceName` or `device` is required
   */
  readonly mac?: string;
  /**
   * The interface, by its name, for example eth0.
   *
   * @default - `mac` or `device` is required
   */
  readonly interfaceName?: string;
  /**
   * A bridge, a bond or a VLAN. It is created with the network.
   *
   * @default - `mac` or `interfaceName` is required
   */
  readonly device?: NetworkDevice;
  /**
   * Addresses with the prefix length of the network, for example 10.150.0.161/24 or fd00::10/64.
   *
   * @default - from DHCP
   */
  readonly addresses?: readonly string[];
  /**
   * Whether to request an IPv4 address with DHCP.
   *
   * @default - true without `addresses`, otherwise false
   */
  readonly dhcp?: boolean;
  /**
   * Whether to accept IPv6 addresses and a gateway from router advertisements.
   *
   * @default true
   */
  readonly acceptRa?: boolean;
  /**
   * The IPv4 default gateway.
   *
   * @default - none, or from DHCP
   */
  readonly gateway?: string;
  /**
   * The IPv6 default gateway.
   *
   * @default - none, or from router advertisements
   */
  readonly ipv6Gateway?: string;
  /**
   * Additional routes.
   *
   * @default - none
   */
  readonly routes?: readonly NetworkRoute[];
  /**
   * Name servers.
   *
   * @default - from DHCP
   */
  readonly dns?: readonly string[];
  /**
   * Search domains for short names.
   *
   * @default - from DHCP
   */
  readonly searchDomains?: readonly string[];
  /**
   * The maximum packet size, in bytes.
   *
   * @default - the default of the interface
   */
  readonly mtu?: number;
  /**
   * The name of the part and of its file.
   *
   * @default network
   */
  readonly name?: string;
}

/** The network of an interface, as the machine's own network service reads it. */
export interface InterfaceNetwork extends HostNetworkProps {
  /** Whether it requests an address with DHCP. */
  readonly dhcp: boolean;
  /** Whether it accepts IPv6 router advertisements. */
  readonly acceptRa: boolean;
  /** The name of the part and of its file. */
  readonly name: string;
}

/** A file of the network service. */
export interface NetworkFile {
  /** Its absolute path. */
  readonly path: string;
  /** Its text. */
  readonly contents: string;
}

/** Whether an address or network is IPv6. */
export function isIpv6(text: string): boolean {
  return text.includes(':');
}
