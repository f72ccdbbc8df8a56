import type { ChangeEffect } from '../changes/change';
import { runbooksOfHosts } from '../changes/compare/deliveries';
import type { Records } from '../changes/compare/platform-rules';
import { hostOfTarget } from '../changes/compare/platform-rules';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { kindOf } from '../changes/lock/object-keys';
import { withoutParts } from '../changes/lock/record-parts';
import { isKubernetesObject } from '../changes/lock/tracked-fields';
import type { Row } from '../changes/target';
import { targetId } from '../changes/target';
import { compareClusters, PLATFORMS } from './compare-clusters';
import type { SplitRows } from './partial-record';
import { partialRecord, pendingRunbooks } from './partial-record';
import { stopsSynth } from './stopping-rows';

/** The result of recording some changes of a cluster. */
export interface TakenChanges extends SplitRows {
  /** The cluster record with the taken changes applied. */
  readonly record: ClusterRecord;
}

/**
 * Applies the delivered changes of a program to a cluster record. Every other change stays in the next plan.
 *
 * A held-back manifest is never taken, because the output of this program does not have it yet. Once its runbook is
 * taken, the next synth releases it, and it is a row like any other.
 */
export function takeChanges(
  deployed: ClusterRecord,
  program: ClusterRecord,
  isDelivered: (row: Row) => boolean,
): TakenChanges {
  const { moved: _moved, ...wanted } = program;
  const records = { before: deployed, after: wanted };
  const changes = compareClusters(deployed, wanted);
  const rows = splitRows(records, changes, isDelivered);
  if (rows.taken.length === 0) return { record: deployed, ...rows };
  if (rows.left.length === 0) {
    // A pipeline has no access to the cluster's keys.
    const { keys } = deployed;
    return { record: { ...wanted, ...(keys === undefined ? {} : { keys }) }, ...rows };
  }
  const record = partialRecord(records, rows);
  return isExact(records, record, rows) ? { record, ...rows } : { record: deployed, taken: [], left: changes };
}

function splitRows(records: Records, changes: readonly Row[], isDelivered: (row: Row) => boolean): SplitRows {
  const isWritten = ({ effect, delivery }: Row): boolean =>
    effect !== 'refused' && (effect !== 'held back' || delivery === 'runbook');
  const delivered = new Set(changes.filter((row) => isWritten(row) && isDelivered(row)));
  const open = changes.filter((row) => !delivered.has(row));
  // The rows of a runbook are taken together, and before the other rows of its hosts.
  const unfinished = new Set([
    ...pendingRunbooks(open),
    ...open.flatMap(({ delivery, runbook }) => (delivery === 'runbook' ? (runbook ?? []) : [])),
  ]);
  const runbooks = runbooksOfHosts({ ...records, platforms: PLATFORMS }, changes);
  const isTaken = (row: Row): boolean => {
    const { target, runbook } = row;
    if (!delivered.has(row)) return false;
    if (row.effect === 'needs a runbook' && PLATFORMS.some(({ separateRows }) => separateRows?.includes(runbook ?? '')))
      return true;
    if (target.type === 'kind') return !open.some((one) => kindOf(one.target.name) === target.name);
    return !unfinished.has(runbook ?? runbooks.get(hostOfTarget(target, PLATFORMS) ?? '') ?? '');
  };
  return { taken: changes.filter(isTaken), left: changes.filter((row) => !isTaken(row)) };
}

/** Whether a record keeps every open row in the next plan, and records nothing else. A guard must not disappear. */
function isExact({ before, after }: Records, record: ClusterRecord, { taken, left }: SplitRows): boolean {
  const pending = pendingRunbooks(left);
  const keyOf = ({ target, property, effect }: Row): string => `${targetId(target)} ${property} ${effect}`;
  const rest = compareClusters(record, after);
  const restKeys = new Set(rest.map(keyOf));
  const restTargets = new Set(rest.map(({ target }) => targetId(target)));
  // A released value gets the rows of its fields, and a row about a kind may list fewer fields.
  const isReworded = ({ target, effect, runbook = '' }: Row): boolean =>
    target.type === 'kind' || (effect === 'held back' && !pending.has(runbook));
  const isKept = (row: Row): boolean =>
    isReworded(row) ? restTargets.has(targetId(row.target)) : restKeys.has(keyOf(row));
  const leftKeys = new Set(left.map(keyOf));
  const takenRunbooks = pendingRunbooks(taken);
  const isUnearned = (row: Row): boolean =>
    !isReworded(row) &&
    (leftKeys.has(keyOf(row)) || (row.effect === 'needs a runbook' && !takenRunbooks.has(row.runbook ?? '')));
  return left.every(isKept) && !compareClusters(before, record).some(isUnearned);
}

/** Effects that need neither a runbook nor a review. */
const ORDINARY: ReadonlySet<ChangeEffect> = new Set([
  'in place',
  'new machines only',
  'adds or removes nodes',
  'replaces nodes',
  'replaces resources',
  'stops machines',
  'disrupts nodes',
  'runs on nodes',
  'restarts kubelet',
  'restarts the control plane',
]);

/**
 * Applies the changes that happen when a pipeline applies the output.
 *
 * @param isUpdate Whether the program is unchanged, so that all changes come from a library update. Nobody has asked for
 * those, so they do not wait for a person.
 */
export function takeOrdinaryChanges(deployed: ClusterRecord, program: ClusterRecord, isUpdate = false): TakenChanges {
  return takeChanges(deployed, program, (row) => {
    const { target, effect, delivery } = row;
    return (
      ORDINARY.has(effect) &&
      !stopsSynth(row, deployed) &&
      !(delivery === 'deletion' && PLATFORMS.some(({ neverPruned }) => neverPruned?.includes(kindOf(target.name)))) &&
      delivery !== 'network' &&
      (isUpdate || !['person', 'host update', 'node', 'interactive'].includes(delivery))
    );
  });
}

/**
 * The record of a cluster that was created without its manifests. Undefined if applying them takes more than
 * `kubectl apply`, as for masters that only join through their objects.
 */
export function withoutManifests(program: ClusterRecord): ClusterRecord | undefined {
  const { moved: _moved, program: _program, ...wanted } = program;
  const manifests = new Set(Object.keys(wanted.objects).filter((key) => isKubernetesObject(wanted, key)));
  const joining = [...manifests].flatMap((name) => hostOfTarget({ type: 'object', name }, PLATFORMS) ?? []);
  const record = withoutParts(wanted, (object) => manifests.has(object), joining);
  const isPlain = ({ delivery, runbook }: Row): boolean => delivery === 'manifest' && runbook === undefined;
  return compareClusters(record, wanted).every(isPlain) ? record : undefined;
}

/** The record of a cluster that some hosts of the program have not joined. */
export function withoutHosts({ program: _program, ...record }: ClusterRecord, hosts: readonly string[]): ClusterRecord {
  return withoutParts(record, (name) => hosts.includes(hostOfTarget({ type: 'object', name }, PLATFORMS) ?? ''), hosts);
}
