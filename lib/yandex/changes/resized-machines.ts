import type { Verdict } from '../../changes/compare/field-effects';
import { fieldEffect } from '../../changes/compare/field-effects';
import type { Records } from '../../changes/compare/platform-rules';
import type { DraftRow } from '../../changes/target';
import { TERRAFORM_RULES } from '../../terraform/changes/rules';
import { BOOT_SIZE, DISK, diskSize, INSTANCE, instanceName, listKeys, sumField } from './recorded-resources';

/** Completes a row about the size of a machine or a disk. Other rows are returned unchanged. */
export function reviseSize(row: DraftRow, records: Records): DraftRow {
  const { name: key } = row.target;
  if (key.startsWith(DISK) && row.property === 'size') return resizeDisk(row, records);
  if (!key.startsWith(INSTANCE)) return row;
  if (row.property === 'resources.cores') {
    const cores = sumField(records.after, listKeys(records.after, INSTANCE), row.property);
    return { ...row, note: `the cluster then has ${cores} cores` };
  }
  const grows = isIgnoredBootSize(row) && Number(row.after) > Number(row.before);
  return grows ? { ...row, note: describeBootDiskGrowth(instanceName(records.after, key), Number(row.after)) } : row;
}

/** Whether a row is about a boot disk size that Terraform ignores for the existing machine. */
function isIgnoredBootSize({ target, property, effect }: DraftRow): boolean {
  return target.name.startsWith(INSTANCE) && property === BOOT_SIZE && effect === 'new machines only';
}

/** The fields alone do not tell whether a disk shrinks, because one of them is missing for the default size. */
function resizeDisk({ note: _note, ...row }: DraftRow, records: Records): DraftRow & Verdict {
  const { name: key } = row.target;
  const { change } = (records.after.fields[`${key} size`] ?? records.before.fields[`${key} size`])!;
  const before = diskSize(records.before, key);
  const after = diskSize(records.after, key);
  const verdict = fieldEffect(TERRAFORM_RULES.fieldEffects, { value: before, change }, { value: after, change });
  return { ...row, before, after, ...verdict };
}

function describeBootDiskGrowth(machine: string, size: number): string {
  return (
    `to grow this disk, read boot_disk.disk_id from \`yc compute instance get ${machine}\`, ` +
    `run \`yc compute disk update DISK_ID --size ${size}\`, ` +
    'and on the host run growpart and resize2fs (or xfs_growfs) for the root partition'
  );
}
