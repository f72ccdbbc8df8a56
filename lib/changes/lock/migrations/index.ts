/**
 * Everything that kvorum knows about the locks of its earlier releases. The rest of the library sees only today's record.
 *
 * Version 1 was written by 0.1.0, and version 2 by 0.2.0 to 0.5.0. A release copied the records that it did not change,
 * and updated others in part, so neither number tells what a record has. Each migration looks at the record itself.
 */
import type { ObjectSchema, Schema } from '../../../core/schema/schema';
import { flag, optional } from '../../../core/schema/schema';
import type { ClusterRecord } from '../cluster-record';
import { CLUSTER_RECORD } from '../cluster-record';
import { migrateFrom010 } from './from-0.1.0';
import { migrateFrom020 } from './from-0.2.0';
import { migrateFrom030 } from './from-0.3.0';
import { migrateFrom040 } from './from-0.4.0';
import type { RecordOfVersion2 } from './from-0.5.0';
import { migrateFrom050 } from './from-0.5.0';
import { removeLeakedSecrets } from './leaked-secrets';

const {
  unknown: _unknown,
  defaulted: _defaulted,
  secretObjects: _secretObjects,
  leaked: _leaked,
  scopes: _scopes,
  ...sharedFields
} = (CLUSTER_RECORD as ObjectSchema).fields;

/** The schema of a record in a lock of version 1 or 2. */
export const EARLIER_RECORD: Schema<RecordOfVersion2> = {
  type: 'object',
  fields: { ...sharedFields, exactMachines: optional(flag()) },
};

const MIGRATIONS = [
  migrateFrom010,
  migrateFrom020,
  migrateFrom030,
  migrateFrom040,
  migrateFrom050,
  removeLeakedSecrets,
];

/** Converts a record of version 1 or 2. It loses nothing but secrets, and lists what it cannot know as unknown. */
export function migrateRecord(record: RecordOfVersion2): ClusterRecord {
  return MIGRATIONS.reduce((migrated, migrate) => migrate(migrated), record);
}
