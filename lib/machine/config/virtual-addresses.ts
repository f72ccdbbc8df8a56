import type { IConstruct } from 'constructs';

import type { Finding } from '../../core/errors/finding';
import { PARTS } from '../codes/parts';
import type { MachineEntries } from '../entries/entries';
import type { IMachine } from './machine';

const NONLOCAL_BIND = 'the kernel parameter net.ipv4.ip_nonlocal_bind';

/** Declares that a service of the machine binds an address when it starts. */
export function claimListener(machine: IMachine, address: string): void {
  machine.claimSetting(`a listener on ${address}`, { type: 'listener', address });
}

/** Declares an address that the machine holds only some of the time. */
export function claimVirtualAddress(machine: IMachine, address: string): void {
  machine.claimSetting(`the virtual address ${address}`, { type: 'virtual-address', address });
}

/** Reports services of a machine that could not start while another machine holds their address. */
export function checkVirtualAddresses(scope: IConstruct, entries: MachineEntries): readonly Finding[] {
  const settings = entries.ofKind('settings');
  if (settings.some(({ key, value }) => key === NONLOCAL_BIND && value.value === '1')) return [];
  const bound = entries.facts('listener').map(({ address }) => address);
  return entries
    .facts('virtual-address')
    .filter(({ address }) => bound.includes(address))
    .map(({ address: given }) => ({
      type: PARTS.listensOnVirtual,
      scope,
      details: { message: 'haproxy binds to the virtual address, which this host may not hold', given },
    }));
}
