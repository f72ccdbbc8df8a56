import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isPlain } from '../../core/schema/type-guards';

/**
 * The digests of a cluster's keys, which a synth writes next to the cluster's other files.
 *
 * @param folder The folder of the cluster.
 * @returns Undefined if the synth could not read the keys and wrote placeholders.
 */
export function keysIn(folder: string): ClusterRecord['keys'] {
  const path = join(folder, 'keys.json');
  if (!existsSync(path)) return undefined;
  try {
    const keys: unknown = JSON.parse(readFileSync(path, 'utf8'));
    const isWhole = isPlain(keys) && Object.values(keys).every((digest) => /^[0-9a-f]{12}$/.test(String(digest)));
    return isWhole ? (keys as ClusterRecord['keys']) : undefined;
  } catch {
    return undefined;
  }
}
