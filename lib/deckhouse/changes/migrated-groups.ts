import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isWithin } from '../../changes/lock/contents';
import { isSame } from '../../changes/lock/lock-text';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import type { DraftRow } from '../../changes/target';
import { propertyPath } from '../../core/errors/format';
import type { Fields } from '../../core/schema/fields-at';
import { releaseHas } from '../release-features';

const INSTANCES = 'spec.cloudInstances';
const DOCUMENT = 'YandexClusterConfiguration';

/** The `cloudInstances` that a record has for a node group. */
export function recordedInstances(record: ClusterRecord, group: string): Fields | undefined {
  return fieldsBelow(record, `NodeGroup/${group} ${INSTANCES}`);
}

/** The `instanceClass` that a record has for a permanent group in Yandex Cloud, without the values that are defaults. */
export function recordedMachine(record: ClusterRecord, group: string): Fields | undefined {
  return fieldsBelow(record, `${groupKey(group)}.instanceClass`);
}

/** Gives the right effect to a row that adds `cloudInstances` to a permanent group, or removes it. Other rows stay. */
export function reviseMigrationRow(row: DraftRow, { before, after }: Records): DraftRow {
  const group = nameOf(row.target.name);
  if (kindOf(row.target.name) !== 'NodeGroup' || !isWithin(row.property ?? '', INSTANCES)) return row;
  if ([before, after].some((record) => recordedMachine(record, group) === undefined)) return row;
  if (after.version === undefined || !releaseHas(after.version, 'providerMigration')) return row;
  if (recordedInstances(after, group) === undefined) {
    return { ...row, effect: 'refused', note: 'the group would lose its machines: keep `migrated: true`' };
  }
  if (recordedInstances(before, group) !== undefined) return row;
  // The lock has no earlier form of the field that could be written until a runbook is done.
  const isPlacedAlike = [`${groupKey(group)}.replicas`, `${groupKey(group)}.zones`, `${DOCUMENT} zones`].every((key) =>
    isSame(before.fields[key]?.value, after.fields[key]?.value),
  );
  return isPlacedAlike
    ? { ...row, effect: 'in place', note: 'the migration has written this' }
    : {
        ...row,
        effect: 'refused',
        note: 'apply `migrated: true` first, and then change the number or zones of machines',
      };
}

function groupKey(group: string): string {
  return `${DOCUMENT} ${group === 'master' ? 'masterNodeGroup' : propertyPath('nodeGroups', group)}`;
}

function fieldsBelow({ fields }: ClusterRecord, parent: string): Fields | undefined {
  const entries = Object.entries(fields)
    .filter(([key]) => key.startsWith(`${parent}.`))
    .map(([key, { value }]) => [key.slice(parent.length + 1), value] as const);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
