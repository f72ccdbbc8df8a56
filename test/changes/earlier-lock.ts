import type { ClusterRecord } from 'kvorum/operations';
import { Lock } from 'kvorum/operations';

/** Gives the text of a lock the form of version 2, so that it is migrated when it is read. */
export function asVersion2(text: string): string {
  const records = Object.entries<ClusterRecord>(JSON.parse(text).clusters).map(([name, { unknown, ...record }]) => {
    const isExact = record.machines !== undefined && unknown?.includes('entryHosts') !== true;
    return [name, { ...record, ...(isExact && { exactMachines: true }) }];
  });
  return JSON.stringify({ version: 2, clusters: Object.fromEntries(records) }, undefined, 2);
}

/** A record as it is read from a lock of version 2. */
export function migrated(record: object): ClusterRecord {
  return Lock.parse(JSON.stringify({ version: 2, clusters: { prod: record } })).cluster('prod')!;
}
