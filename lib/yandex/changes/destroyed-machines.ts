import type { Verdict } from '../../changes/compare/field-effects';
import type { Records } from '../../changes/compare/platform-rules';
import { recordedContents } from '../../changes/lock/contents';
import { keysOfBoth, kindOf } from '../../changes/lock/object-keys';
import { RESOURCE, SETTINGS, STACK } from '../../changes/lock/tracked-fields';
import type { DraftRow } from '../../changes/target';
import { startObjectRow } from '../../changes/target';
import { hasRemovedStack } from '../../terraform/changes/rules';
import { DISK, hostOfInstance, INSTANCE, listKeys, REPLACING } from './recorded-resources';

const RETIRES = 'Terraform destroys the machine of the retired master, and keeps its etcd disk';

/** Explains the row of a `replacing` that is set or removed. Other rows are returned unchanged. */
export function reviseReplacing(row: DraftRow, records: Records): DraftRow {
  if (!isReplacingRow(row)) return row;
  if (row.after === undefined) return { ...row, effect: 'in place', note: 'the machine is protected again' };
  return { ...row, note: describeReplacement(row.target.name, records) };
}

function isReplacingRow({ target, property }: DraftRow): boolean {
  return target.name.startsWith(INSTANCE) && property === REPLACING;
}

/** Rows for a `replacing` that is still set when stacks are applied again: its image family may have a newer image by now. */
export function listUnprotectedMachines(records: Records): readonly DraftRow[] {
  const { before, after } = records;
  const unprotected = listKeys(after, INSTANCE).filter((key) =>
    [before, after].every(({ fields }) => Object.hasOwn(fields, `${key} ${REPLACING}`)),
  );
  if (unprotected.length === 0 || !changesStacks(records)) return [];
  return unprotected.map((key) => ({
    ...startObjectRow(key),
    property: REPLACING,
    effect: 'replaces resources',
    note: `\`replacing\` is still set, so ${describeReplacement(key, records)}`,
  }));
}

/** The note for a machine that leaves its stack, or for the stack of a retired master. Undefined for other objects. */
export function destructionEffect(key: string, records: Records): Partial<Verdict> | undefined {
  if (kindOf(key) === STACK) {
    return recordedContents(records.after, key)?.removed === undefined ? undefined : { note: RETIRES };
  }
  const isDestroyed =
    key.startsWith(INSTANCE) && !Object.hasOwn(records.after.objects, key) && !hasRemovedStack(records);
  return isDestroyed ? { note: 'Terraform destroys the machine' } : undefined;
}

function changesStacks({ before, after }: Records): boolean {
  return keysOfBoth(before.objects, after.objects).some(
    (key) => [STACK, SETTINGS, RESOURCE].includes(kindOf(key)) && before.objects[key] !== after.objects[key],
  );
}

function describeReplacement(key: string, { after }: Records): string {
  const disk = `${DISK}${key.slice(INSTANCE.length)}_etcd`;
  const andDisk =
    after.fields[`${disk} type`]?.change === 'replaces'
      ? '; so may its etcd disk, for another zone or type, or a smaller size'
      : '';
  return `the machine of ${hostOfInstance(key)} may be destroyed and recreated, if its image, boot disk or zone differs${andDisk}`;
}
