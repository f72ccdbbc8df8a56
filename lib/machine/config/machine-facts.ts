/** A netplan definition, or some of its settings. Those with the same ID are merged. */
export type NetplanDefinition = readonly [
  section: 'ethernets' | 'bonds' | 'bridges' | 'vlans',
  id: string,
  settings: object,
];

/** Something that a part declares about a machine, for checks and for output other than the machine config. */
export type MachineFact =
  | { readonly type: 'netplan'; readonly definitions: readonly NetplanDefinition[] }
  /** cloud-init delivers the machine's network config. */
  | { readonly type: 'seed' }
  /** A service binds the address when it starts. */
  | { readonly type: 'listener'; readonly address: string }
  /** A runbook updates the machine's system. */
  | { readonly type: 'updated-by-runbook' }
  /** The machine's position, from 0, among machines that must not reboot together. */
  | { readonly type: 'reboot-turn'; readonly turn: number }
  /** The machine holds the address only some of the time. */
  | { readonly type: 'virtual-address'; readonly address: string };

/** The facts of one type. */
export type FactOfType<T extends MachineFact['type']> = Extract<MachineFact, { readonly type: T }>;
