import type { IMachinePart } from '../../config/machine';

/** An interface that can have VLANs in addition to its own network: a HostNetwork. */
export interface IVlanParent extends IMachinePart {
  /** Its interface. @internal */
  readonly _interface: InterfaceMatch;
}

/** How an interface is matched: by MAC address or by name. */
export interface InterfaceMatch {
  /** The MAC address. @default - the name is given */
  readonly mac?: string;
  /** The name. @default - the address is given */
  readonly interfaceName?: string;
}
