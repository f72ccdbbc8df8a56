import type { IConstruct } from 'constructs';

import type { Finding } from '../../core/errors/finding';
import { PARTS } from '../codes/parts';
import type { MachineEntries } from '../entries/entries';
import type { IMachine } from './machine';

const LISTENER = 'a listener on ';
const VIRTUAL = 'the virtual address ';
const NONLOCAL_BIND = 'the kernel parameter net.ipv4.ip_nonlocal_bind';

/** Declares that a service of the machine binds an address when it starts. */
export function claimListener(machine: IMachine, address: string): void {
  machine.claimSetting(`${LISTENER}${address}`, 'yes');
}

/** Declares an address that the machine holds only some of the time. */
export function claimVirtualAddress(machine: IMachine, address: string): void {
  machine.claimSetting(`${VIRTUAL}${address}`, 'yes');
}

/** Reports services of a machine that could not start while another machine holds their address. */
export function checkVirtualAddresses(scope: IConstruct, entries: MachineEntries): readonly Finding[] {
  const settings = entries.ofKind('settings');
  if (settings.some(({ key, value }) => key === NONLOCAL_BIND && value.value === '1')) return [];
  return settings
    .filter(({ key }) => key.startsWith(VIRTUAL))
    .map(({ key }) => key.slice(VIRTUAL.length))
    .filter((address) => entries.has('settings', `${LISTENER}${address}`))
    .map((given) => ({
      type: PARTS.listensOnVirtual,
      scope,
      details: { message: 'haproxy binds to the virtual address, which this host may not hold', given },
    }));
}
