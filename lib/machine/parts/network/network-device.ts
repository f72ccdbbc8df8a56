import { CORE } from '../../../core/errors/codes';
import type { Diagnostic } from '../../../core/errors/diagnostic';
import { problem } from '../../../core/errors/diagnostic';
import { show } from '../../../core/errors/format';
import { hasMark } from '../../../core/mark';
import { checkProps } from '../../../core/schema/props';
import type { Schema } from '../../../core/schema/schema';
import {
  either,
  flag,
  instance,
  integer,
  list,
  object,
  oneOf,
  optional,
  required,
  text,
} from '../../../core/schema/schema';
import { INTERFACE_PATTERN, MAC_PATTERN } from '../../entries/patterns';
import type { InterfaceMatch, IVlanParent } from './interface-match';

/** An interface, by its name or its MAC address, or another device. */
export type NetworkPort = string | NetworkDevice;

/** How a bond distributes packets over its ports. */
export type BondMode =
  'active-backup' | '802.3ad' | 'balance-rr' | 'balance-xor' | 'balance-tlb' | 'balance-alb' | 'broadcast';

/** Props of `NetworkDevice.bridge`. */
export interface BridgeProps {
  /** Name of the bridge, for example br0. */
  readonly name: string;
  /** The interfaces to connect. They must not have addresses. */
  readonly ports: readonly NetworkPort[];
  /**
   * Whether the bridge uses the spanning tree protocol. Ports then forward no traffic for 30 s after a start.
   *
   * @default false
   */
  readonly stp?: boolean;
}

/** Props of `NetworkDevice.bond`. */
export interface BondProps {
  /** Name of the bond, for example bond0. */
  readonly name: string;
  /** The interfaces to combine. */
  readonly ports: readonly NetworkPort[];
  /**
   * How packets are distributed. `802.3ad` also has to be configured on the switch.
   *
   * @default active-backup
   */
  readonly mode?: BondMode;
}

/** Props of `NetworkDevice.vlan`. */
export interface VlanProps {
  /** The VLAN ID, 1 to 4094. */
  readonly id: number;
  /** The parent interface. If it has its own addresses, pass its HostNetwork. */
  readonly parent: NetworkPort | IVlanParent;
  /**
   * Name of the VLAN interface.
   *
   * @default - `vlan` and the ID
   */
  readonly name?: string;
}

const DEVICE_MARK = Symbol.for('kvorum/NetworkDevice');

/** The schema of a prop that holds a network device. */
export const NETWORK_DEVICE: Schema<NetworkDevice> = instance(
  'a NetworkDevice, for example NetworkDevice.bridge(...)',
  (value) => NetworkDevice.isNetworkDevice(value),
);

const PORT: Schema<NetworkPort> = either(
  text({
    pattern: new RegExp(`${INTERFACE_PATTERN.pattern.source}|${MAC_PATTERN.pattern.source}`),
    form: 'the name of an interface or its hardware address, for example eth0 or 52:54:00:12:34:56',
  }),
  NETWORK_DEVICE,
);
const PORTS = required(list(PORT, { minItems: 1 }));

const BRIDGE = object<BridgeProps>({ name: required(text(INTERFACE_PATTERN)), ports: PORTS, stp: optional(flag()) });
const BOND = object<BondProps>({
  name: required(text(INTERFACE_PATTERN)),
  ports: PORTS,
  mode: optional(
    oneOf<BondMode>([
      ...([
        'active-backup',
        '802.3ad',
        'balance-rr',
        'balance-xor',
        'balance-tlb',
        'balance-alb',
        'broadcast',
      ] as const),
    ]),
  ),
});
const VLAN = object<VlanProps>({
  id: required(integer({ min: 1, max: 4094 })),
  parent: required(either(PORT, instance<IVlanParent>('a HostNetwork', isVlanParent))),
  name: optional(text(INTERFACE_PATTERN)),
});

/** The type of a device, and its settings besides name and ports. */
export type DeviceKind =
  | { readonly kind: 'bridge'; readonly stp: boolean }
  | { readonly kind: 'bond'; readonly mode: BondMode }
  | { readonly kind: 'vlan'; readonly id: number };

/** A network device that is based on others. Use it in a HostNetwork, or as a port of another device. */
export class NetworkDevice {
  /**
   * A virtual switch, for example for virtual machines in the network of the host.
   *
   * @throws KV12xx for invalid props.
   */
  public static bridge(props: BridgeProps): NetworkDevice {
    const { name, ports, stp = false } = checkProps('', BRIDGE, props, validatePort);
    return new NetworkDevice(name, ports, { kind: 'bridge', stp });
  }

  /**
   * Several interfaces as one: the machine stays connected if one fails.
   *
   * @throws KV12xx for invalid props.
   */
  public static bond(props: BondProps): NetworkDevice {
    const { name, ports, mode = 'active-backup' } = checkProps('', BOND, props, validatePort);
    return new NetworkDevice(name, ports, { kind: 'bond', mode });
  }

  /**
   * A tagged network (VLAN) on an interface.
   *
   * @throws KV12xx for invalid props.
   */
  public static vlan(props: VlanProps): NetworkDevice {
    const { id, parent, name = `vlan${id}` } = checkProps('', VLAN, props);
    return new NetworkDevice(name, [parent], { kind: 'vlan', id });
  }

  /** Whether `x` is a NetworkDevice, including one from another copy of the library. */
  public static isNetworkDevice(x: unknown): x is NetworkDevice {
    return hasMark(x, DEVICE_MARK);
  }

  private constructor(
    /** Its name. */
    public readonly name: string,
    /** @internal */
    public readonly _ports: readonly (NetworkPort | IVlanParent)[],
    /** @internal */
    public readonly _kind: DeviceKind,
  ) {
    Object.defineProperty(this, DEVICE_MARK, { value: true });
  }

  /** The name of the device. */
  public toString(): string {
    return this.name;
  }
}

function isVlanParent(value: unknown): boolean {
  const { _interface: match, bind } = (value ?? {}) as Partial<IVlanParent>;
  return typeof match === 'object' && typeof bind === 'function';
}

/** How a port's interface is matched: by MAC address or by name. */
export function matchOf(port: NetworkPort): InterfaceMatch {
  if (typeof port !== 'string') return { interfaceName: port.name };
  return port.includes(':') ? { mac: port } : { interfaceName: port };
}

/** The ID of a port in file names. */
export function idOf(port: NetworkPort): string {
  return typeof port === 'string' ? port.toLowerCase().replace(/:/g, '') : port.name;
}

/** The networks whose interfaces carry VLANs of a device. */
export function vlanParents(device: NetworkDevice): readonly IVlanParent[] {
  return device._ports.flatMap((port) => {
    if (typeof port === 'string') return [];
    return NetworkDevice.isNetworkDevice(port) ? vlanParents(port) : [port];
  });
}

/** The interfaces that a device uses exclusively, each with its role. */
export function takenInterfaces(device: NetworkDevice): readonly (readonly [port: string, as: string])[] {
  const as = device._kind.kind === 'vlan' ? 'VLANs only' : `a port of ${device.name}`;
  return device._ports.flatMap((port) => {
    if (typeof port === 'string') return [[port.toLowerCase(), as] as const];
    return NetworkDevice.isNetworkDevice(port) ? [[port.name, as] as const, ...takenInterfaces(port)] : [];
  });
}

function validatePort({ name, ports }: BridgeProps | BondProps): readonly Diagnostic[] {
  const names = ports.map(idOf);
  return names.flatMap((port, i) => {
    const at = `ports[${i}]`;
    if (port === idOf(name)) return [problem(CORE.duplicateItem, at, 'the device is a port of itself')];
    if (names.indexOf(port) === i) return [];
    return [problem(CORE.duplicateItem, at, 'the interface is a port already', { given: show(port) })];
  });
}
