import type { IMachinePart } from '../../config/machine';

/** An interface that can have VLANs in addition to its own network: a HostNetwork. */
export interface IVlanParent extends IMachinePart {
  /** Its interface. @internal */
  readonly _interface: InterfaceMatch;
}

/** By what an interface is found: its hardware address or its name. */
export interface InterfaceMatch {
  /** The hardware address. @default - the name is given */
  readonly mac?: string;
  /** The name. @default - the address is given */
  readonly interfaceName?: string;
}
