import type { IMachine } from '../../machine/config/machine';
import { SystemdCommand } from '../../systemd/command';
import { SystemdDropIn } from '../../systemd/unit';
import findInterface from './find-interface.sh';
import { INTERFACE_FILE } from '../keepalived/found-interface';

const SCRIPT = '/etc/kvorum/keepalived/find-interface.sh';
const UNIT = 'keepalived.service';
const DROP_IN = '20-interface';
/** How long one start waits for the address. systemd then starts the unit again. */
const WAIT_SECONDS = 30;

/** The files that `addInterfaceFinder` installs. */
export const FINDER_FILES: readonly string[] = [SCRIPT, `/etc/systemd/system/${UNIT}.d/${DROP_IN}.conf`];

/**
 * Makes each start of keepalived find the interface that has an address. A drop-in works with the unit of a package or an
 * image, and with our own.
 */
export function addInterfaceFinder(machine: IMachine, address: string): void {
  machine.addFile({ path: SCRIPT, contents: findInterface, mode: 0o644, overwrite: true });
  // The unit of an image may make /etc read-only, which `asRoot` lifts.
  const find = SystemdCommand.of(['/bin/bash', SCRIPT, address, INTERFACE_FILE, String(WAIT_SECONDS)], {
    asRoot: true,
  });
  machine.addDropIn(new SystemdDropIn({ of: UNIT, name: DROP_IN, service: { ExecStartPre: [find] } }));
}
