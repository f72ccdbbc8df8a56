import type { ClusterRecord } from '../changes/lock/cluster-record';
import { MACHINE } from '../changes/lock/tracked-fields';
import { entryDigest } from '../changes/rows/machine-configs';

/** An entry that no machine config has, and that a plan therefore lists. The string is stored in locks. */
const MISSED_UPDATE = 'a missed update';
const UNKNOWN_DIGEST = '000000000000';

/** Records that the files of some hosts are unknown. Any program then has a row for them, until they are updated. */
export function withMissedUpdates(
  { program: _program, ...record }: ClusterRecord,
  hosts: readonly string[],
): ClusterRecord {
  const { objects, machines } = record;
  const behind = Object.keys(record.hosts).filter(
    (host) => hosts.includes(host) || entryDigest(machines?.[MISSED_UPDATE], host) !== undefined,
  );
  const unknown = (keys: readonly string[]): Record<string, string> =>
    Object.fromEntries(keys.map((key) => [key, UNKNOWN_DIGEST]));
  return {
    ...record,
    objects: { ...objects, ...unknown(behind.map((host) => `${MACHINE}/${host}`)) },
    ...(machines && { machines: { ...machines, [MISSED_UPDATE]: unknown(behind) } }),
  };
}
