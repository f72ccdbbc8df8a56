import type { ClusterRecord } from '../cluster-record';
import { withUnknown } from '../unknown-parts';

/** A record in a lock of version 1 or 2. */
export interface RecordOfVersion2 extends ClusterRecord {
  /**
   * Whether a single digest in `machines` means that every host has the entry.
   *
   * @default - it only means that the entry is the same on all hosts that have it
   */
  readonly exactMachines?: boolean;
}

/** 0.4.0 and 0.5.0 marked the records that are exact. Version 3 marks the others. */
export function migrateFrom050({ exactMachines, ...record }: RecordOfVersion2): ClusterRecord {
  return record.machines === undefined || exactMachines === true ? record : withUnknown(record, ['entryHosts']);
}
