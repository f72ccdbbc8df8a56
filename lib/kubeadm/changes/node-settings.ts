import { isNewMachine } from '../../changes/compare/deliveries';
import type { Records, RowDelivery } from '../../changes/compare/platform-rules';
import type { ClusterRecord, RecordedField } from '../../changes/lock/cluster-record';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import { MACHINE } from '../../changes/lock/tracked-fields';
import { entryDigest } from '../../changes/rows/machine-configs';
import type { DraftRow } from '../../changes/target';
import type { PlannedHost } from '../../roles/plans';
import { isReservedLabel, MASTER_ROLE, NO_BALANCERS_LABEL, ZONE_LABEL } from '../facts/node-labels';
import { KUBEADM_FILE } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import { ownDataDirectory } from '../props/runtime/containerd-config';

// These strings are stored in locks.
const LABELS = 'labels';
const TAINTS = 'taints';
const SCHEDULABLE = 'mastersSchedulable';
const DATA_DIRECTORY = 'containerd.dataDirectory';

type Field = readonly [key: string, RecordedField];

/** What decides the labels and taints of a Node. Both are written as kubectl takes them. */
interface NodeSettings {
  readonly labels: readonly string[];
  readonly taints: readonly string[];
  readonly zone: string | undefined;
  /** Undefined for a worker. */
  readonly isSchedulable: boolean | undefined;
}

/** The fields for the host settings that a new machine config cannot change on a running node. */
export function nodeFields(plan: ClusterPlan): Record<string, RecordedField> {
  return Object.fromEntries([
    ...plan.hosts.flatMap((host) => markFields(plan, host)),
    // A host without an installer keeps its first config.
    ...(usesInstaller(plan) ? plan.hosts.flatMap(dataDirectoryField) : []),
  ]);
}

function keyOf({ name }: Pick<PlannedHost, 'name'>, property: string): string {
  return `${MACHINE}/${name} ${property}`;
}

function settingsOf({ props }: ClusterPlan, { labels = {}, taints = [], zone, role }: PlannedHost): NodeSettings {
  return {
    labels: Object.entries(labels)
      .map(([key, value]) => `${key}=${value}`)
      .sort(),
    taints: taints.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`).sort(),
    zone,
    isSchedulable: role === 'master' ? props.mastersSchedulable === true : undefined,
  };
}

/** Empty lists are recorded too. Only an unknown value has no field. */
function markFields(plan: ClusterPlan, host: PlannedHost): readonly Field[] {
  const { labels, taints, isSchedulable } = settingsOf(plan, host);
  return Object.entries({ [LABELS]: labels, [TAINTS]: taints, [SCHEDULABLE]: isSchedulable })
    .filter(([, value]) => value !== undefined)
    .map(([property, value]) => [keyOf(host, property), { value, change: 'in place' }]);
}

/** Whether the program gives a host labels or taints, or removes those of kubeadm. */
export function hasOwnMarks(plan: ClusterPlan, host: PlannedHost): boolean {
  const { labels, taints, isSchedulable } = settingsOf(plan, host);
  return labels.length + taints.length > 0 || isSchedulable === true;
}

/** A Node's marks in the program: `KEY=VALUE` and `KEY=VALUE:EFFECT`, or `KEY-` and `KEY:EFFECT-` for what it must not have. */
export function wantedMarks(plan: ClusterPlan, host: PlannedHost): readonly string[] {
  return marksOf(settingsOf(plan, host));
}

/** A Node's marks in the lock. The program fills in what the lock does not know. Undefined for a host that has yet to join. */
export function acceptedMarks(
  plan: ClusterPlan,
  host: PlannedHost,
  deployed: ClusterRecord | undefined,
): readonly string[] | undefined {
  const recorded = deployed?.hosts[host.name];
  if (deployed === undefined || recorded?.role !== host.role || recorded.address !== host.address.ifFixed)
    return undefined;
  const valueOf = (property: string): unknown => deployed.fields[keyOf(host, property)]?.value;
  const wanted = settingsOf(plan, host);
  const isSchedulable = valueOf(SCHEDULABLE);
  return marksOf({
    labels: listOf(valueOf(LABELS) ?? wanted.labels),
    taints: listOf(valueOf(TAINTS) ?? wanted.taints),
    zone: recorded.zone,
    isSchedulable: typeof isSchedulable === 'boolean' ? isSchedulable : wanted.isSchedulable,
  });
}

function listOf(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.map(String) : [];
}

function marksOf({ labels, taints, zone, isSchedulable }: NodeSettings): readonly string[] {
  const marks = [
    ...(isSchedulable === true ? [`${MASTER_ROLE}:NoSchedule-`, `${NO_BALANCERS_LABEL}-`] : []),
    ...(isSchedulable === false ? [`${MASTER_ROLE}=:NoSchedule`] : []),
    ...labels,
    ...(zone ? [`${ZONE_LABEL}=${zone}`] : []),
    ...taints.map((taint) => (taint.includes('=') ? taint : taint.replace(':', '=:'))),
  ];
  // Of two marks with the same key and effect, the later one counts.
  return [...new Map(marks.map((mark) => [mark.replace(/=[^:]*|-$/, ''), mark])).values()];
}

function dataDirectoryField(host: PlannedHost): readonly Field[] {
  const value = ownDataDirectory(host.containerd);
  return value === undefined ? [] : [[keyOf(host, DATA_DIRECTORY), { value, change: 'refused' }]];
}

function isNodeRow({ target, property = '' }: DraftRow): boolean {
  return kindOf(target.name) === MACHINE && [LABELS, TAINTS, SCHEDULABLE, DATA_DIRECTORY].includes(property);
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
    if (row.after === undefined || (row.before === undefined && !mayBeEdited(row, records))) return [];
    const note = notesOn(row).join('; ');
    return [note === '' ? row : { ...row, note }];
  });
}

function notesOn({ before, after }: DraftRow): readonly string[] {
  const evicting = listOf(after).filter((mark) => mark.endsWith(':NoExecute') && !listOf(before).includes(mark));
  return [
    ...(evicting.length > 0 ? [`Pods that do not tolerate ${evicting.join(', ')} are evicted`] : []),
    ...(before === undefined && Array.isArray(after)
      ? ['the lock lacks the former ones: remove those with kubectl']
      : []),
  ];
}

/** A lock without the field has the digest of the host's kubeadm configuration, which has all but reserved labels. */
function mayBeEdited({ target, after: value }: DraftRow, { before, after }: Records): boolean {
  if (listOf(value).some(isReservedLabel)) return true;
  const [from, to] = [before, after].map(({ machines }) => entryDigest(machines?.[KUBEADM_FILE], nameOf(target.name)));
  return (value === true || listOf(value).length > 0) && from !== undefined && from !== to;
}

/** Whether a host's zone is a label that we set. The Nodes of an imported cluster get none. */
export function labelsZone({ fields }: ClusterRecord, host: string): boolean {
  return Object.hasOwn(fields, keyOf({ name: host }, LABELS));
}

/** Labels and taints reach a running node through the API. So does a zone, unless its host moves. */
export function nodeRowDelivery(row: DraftRow, { after }: Records): RowDelivery | undefined {
  const isZone = row.target.type === 'host' && row.property === 'zone' && row.effect === 'in place';
  return isNodeRow(row) || (isZone && labelsZone(after, row.target.name)) ? { delivery: 'node' } : undefined;
}
