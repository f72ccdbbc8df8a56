import type { ClusterRecord } from '../lock/cluster-record';
import { isSame } from '../lock/lock-text';
import { keysOfBoth, splitFieldKey } from '../lock/object-keys';
import { isTracked } from '../lock/tracked-fields';

/** The fields of a record, and the list of fields that the release that wrote it tracked. */
export type RecordedFields = Pick<ClusterRecord, 'fields' | 'tracked'>;

/** The keys of the fields whose values differ, in alphabetical order. */
export function changedFields(before: RecordedFields, after: RecordedFields): readonly string[] {
  return keysOfBoth(before.fields, after.fields).filter(
    (key) => !isSame(fieldValue(before, key), fieldValue(after, key)) && isCompared(before, after, key),
  );
}

/** The value of a field. Undefined if the record does not have the field. */
export function fieldValue({ fields }: RecordedFields, key: string): unknown {
  return fields[key]?.value;
}

/**
 * Whether a field is tracked in both records. If it is tracked in only one, a difference comes from the library, not
 * from the program.
 */
export function isCompared(before: RecordedFields, after: RecordedFields, key: string): boolean {
  const [object = '', property] = splitFieldKey(key);
  const wasTracked = isTracked(before, object, property);
  const isStillTracked = isTracked(after, object, property);
  // Strategies from other packages need not list the fields that they track.
  if (wasTracked === undefined && isStillTracked === undefined) return true;
  return (
    (Object.hasOwn(before.fields, key) || wasTracked === true) &&
    (Object.hasOwn(after.fields, key) || isStillTracked === true)
  );
}
