import { withoutAbsent } from '../../core/schema/fields-at';
import { fieldEffect } from '../compare/field-effects';
import type { Comparison, Records } from '../compare/platform-rules';
import { changedFields, fieldValue, isCompared } from '../compare/recorded-fields';
import type { ClusterRecord } from '../lock/cluster-record';
import { isDigest, recordedContents } from '../lock/contents';
import { kindOf, splitFieldKey } from '../lock/object-keys';
import { isTracked, STACK } from '../lock/tracked-fields';
import type { DraftRow } from '../target';
import { startObjectRow, startRow } from '../target';

/** One row for each changed field that has an effect of its own, such as the `kubelet` of a NodeGroup. */
export function diffTrackedFields(comparison: Comparison): readonly DraftRow[] {
  const { before, after, platforms, fieldEffects } = comparison;
  let rows: readonly DraftRow[] = changedFields(before, after).flatMap((key) => {
    const [object = '', property = ''] = splitFieldKey(key);
    // An object that is added or removed gets a single row.
    if (Object.hasOwn(before.objects, object) !== Object.hasOwn(after.objects, object)) return [];
    const values = withoutAbsent({ before: displayedValue(before, key), after: displayedValue(after, key) });
    const verdict = fieldEffect(fieldEffects, before.fields[key], after.fields[key]);
    return [{ ...startObjectRow(object), property, ...values, ...verdict }];
  });
  for (const { reviseFields } of platforms) rows = reviseFields?.(rows, comparison) ?? rows;
  return rows;
}

/** A value that equals the platform's default is not among the record's fields, but the object's contents have it. */
function displayedValue(record: ClusterRecord, key: string): unknown {
  if (record.fields[key] !== undefined) return fieldValue(record, key);
  const [object = '', property = ''] = splitFieldKey(key);
  const value = recordedContents(record, object)?.[property];
  return isDigest(value) ? undefined : value;
}

/** The keys of the program's fields that were not tracked when the lock was written. */
export function uncomparedKeys({ before, after }: Records): readonly string[] {
  return Object.entries(after.fields).flatMap(([key, { change }]) => {
    if (change === 'new clusters only' || Object.hasOwn(before.fields, key) || isCompared(before, after, key))
      return [];
    // A new object has its own row, and an object with the same digest has the same fields.
    const [object = ''] = splitFieldKey(key);
    const oldDigest = before.objects[object];
    const newDigest = after.objects[object];
    return newDigest !== undefined && (oldDigest === undefined || oldDigest === newDigest) ? [] : [key];
  });
}

/** One row for each kind that has such fields. */
export function listUncomparedFields({ before, after }: Records): readonly DraftRow[] {
  const propertiesByKind = new Map<string, Set<string>>();
  for (const key of uncomparedKeys({ before, after })) {
    const [object = '', property = ''] = splitFieldKey(key);
    const kind = kindOf(object);
    propertiesByKind.set(kind, (propertiesByKind.get(kind) ?? new Set()).add(property.replace(/^spec\./, '')));
  }
  const rows = [...propertiesByKind].map(([kind, properties]): DraftRow => {
    return { ...startRow('kind', kind), property: [...properties].sort().join(', '), effect: 'not compared' };
  });
  // If the record tracks no stacks, a row for each resource would report changes that nobody made.
  const hasStacks = Object.keys(after.objects).some((key) => kindOf(key) === STACK);
  if (!hasStacks || isTracked(before, STACK) === true) return rows;
  return [...rows, { target: { type: 'kind', name: STACK }, subject: 'stacks of Terraform', effect: 'not compared' }];
}
