import { isNewMachine } from '../../changes/compare/deliveries';
import type { Records, RowDelivery } from '../../changes/compare/platform-rules';
import type { ClusterRecord, RecordedField } from '../../changes/lock/cluster-record';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import { MACHINE } from '../../changes/lock/tracked-fields';
import type { DraftRow } from '../../changes/target';
import type { PlannedHost } from '../../roles/plans';
import { groupOf } from '../../topology/host';
import type { ClusterPlan } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import { ownDataDirectory } from '../props/runtime/containerd-config';

// These strings are stored in locks.
const LABELS = 'labels';
const TAINTS = 'taints';
const DATA_DIRECTORY = 'containerd.dataDirectory';

type Field = readonly [key: string, RecordedField];

/** The fields for the host settings that a new machine config cannot change on a running node. */
export function nodeFields(plan: ClusterPlan, deployed: ClusterRecord | undefined): Record<string, RecordedField> {
  const { groups = {} } = plan.input.hosts;
  // A host that has left its group stays recorded. Otherwise its own labels would seem to be removed, too.
  const hasMarks = (host: PlannedHost): boolean =>
    Object.hasOwn(groups, groupOf(host)) || deployed?.fields[keyOf(host, LABELS)] !== undefined;
  return Object.fromEntries([
    ...plan.hosts.filter(hasMarks).flatMap(markFields),
    // A host without an installer keeps its first config.
    ...(usesInstaller(plan) ? plan.hosts.flatMap(dataDirectoryField) : []),
  ]);
}

function keyOf({ name }: PlannedHost, property: string): string {
  return `${MACHINE}/${name} ${property}`;
}

/** The labels and taints, as kubectl takes them. */
function markFields(host: PlannedHost): readonly Field[] {
  const labels = Object.entries(host.labels ?? {}).map(([key, value]) => `${key}=${value}`);
  const taints = (host.taints ?? []).map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`);
  return [
    [keyOf(host, LABELS), { value: labels.sort(), change: 'new machines only' }],
    [keyOf(host, TAINTS), { value: taints.sort(), change: 'new machines only' }],
  ];
}

function dataDirectoryField(host: PlannedHost): readonly Field[] {
  const value = ownDataDirectory(host.containerd);
  return value === undefined ? [] : [[keyOf(host, DATA_DIRECTORY), { value, change: 'refused' }]];
}

function isNodeRow({ target, property = '' }: DraftRow): boolean {
  return kindOf(target.name) === MACHINE && [LABELS, TAINTS, DATA_DIRECTORY].includes(property);
}

/** Explains the rows of `nodeFields`, and drops those that change nothing on a running node. */
export function reviseNodeRows(rows: readonly DraftRow[], records: Records): readonly DraftRow[] {
  return rows.flatMap((row) => {
    if (!isNodeRow(row)) return [row];
    const host = nameOf(row.target.name);
    if (isNewMachine(records, host)) return [];
    if (row.property === DATA_DIRECTORY) {
      const note = `containerd would lose its running containers, so only a new host can have another folder than ${host} has`;
      return [{ ...row, note }];
    }
    return kubectlArguments(row).length === 0 ? [] : [{ ...row, note: 'a running node needs kubectl' }];
  });
}

/** The kubectl command that gives a running node its labels or taints. */
export function nodeRowDelivery(row: DraftRow): RowDelivery | undefined {
  if (!isNodeRow(row)) return undefined;
  const verb = row.property === LABELS ? 'label' : 'taint';
  const command = ['kubectl', verb, 'node', nameOf(row.target.name), '--overwrite', ...kubectlArguments(row)];
  return { delivery: 'person', command };
}

function kubectlArguments(row: DraftRow): readonly string[] {
  const before = (row.before ?? []) as readonly string[];
  const after = (row.after ?? []) as readonly string[];
  const withoutValue = (mark: string): string => mark.replace(/=[^:]*/, '');
  const removed = before.map(withoutValue).filter((name) => !after.map(withoutValue).includes(name));
  return [...after.filter((mark) => !before.includes(mark)), ...removed.map((name) => `${name}-`)];
}
