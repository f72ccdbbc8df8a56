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

export function migrateFrom050(record: RecordOfVersion2): ClusterRecord {
  return withRenewal(withUnknownEntryHosts(record));
}

/** 0.4.0 and 0.5.0 marked the records that are exact. Version 3 marks the others. */
function withUnknownEntryHosts({ exactMachines, ...record }: RecordOfVersion2): ClusterRecord {
  return record.machines === undefined || exactMachines === true ? record : withUnknown(record, ['entryHosts']);
}

/** The automatic certificate renewal was a part of the hardening. */
function withRenewal(record: ClusterRecord): ClusterRecord {
  if (!Object.hasOwn(record.fields, 'kubeadm hardening')) return record;
  const renewal = { value: true, change: 'is set when the cluster is made' } as const;
  return { ...record, fields: { ...record.fields, 'kubeadm certificateRenewal': renewal } };
}
