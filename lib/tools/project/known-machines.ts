import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { MachineList } from '../../topology/machine-list';
import { MACHINES_FILE, parseMachineList } from '../../topology/machine-list';

/**
 * The last known machines of a cluster in a cloud. The list is empty for other clusters.
 *
 * @param folder The cluster's output folder.
 */
export function readKnownMachines(folder: string): MachineList {
  const file = join(folder, MACHINES_FILE);
  return parseMachineList(existsSync(file) ? readFileSync(file, 'utf8') : '');
}
