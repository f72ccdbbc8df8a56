import { SCALE_MASTERS } from '../../changes/compare/changed-masters';
import { needsRunbook } from '../../changes/compare/field-effects';
import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { listLeavingWorkers } from '../../changes/rows/hosts';
import type { DraftRow } from '../../changes/target';
import { startHostRow } from '../../changes/target';

export const REMOVE_NODES = 'remove-nodes';
export const ADOPT_NODES = 'adopt-nodes';

/** Lists workers that are removed, and nodes that gain or lose a StaticInstance. */
export function diffHosts(records: Records): readonly DraftRow[] {
  // As soon as a group's count drops, Deckhouse would pick a machine itself and clean it up.
  const leaving = records.before.platform === 'Deckhouse' ? listLeavingWorkers(records, REMOVE_NODES) : [];
  return [...leaving, ...listAdoptedNodes(records), ...listAbandonedNodes(records)];
}

/** Without the runbook, Deckhouse would bootstrap these hosts again, or reject their StaticInstances. */
function listAdoptedNodes({ before, after }: Records): readonly DraftRow[] {
  return hostsThatGainInstance(before, after).map((name) => ({
    ...startHostRow(name, 'node'),
    after: 'a StaticInstance',
    ...needsRunbook(ADOPT_NODES),
  }));
}

/**
 * Nodes that should stay but lose their StaticInstance, because of `bootstrapped: true` or a missing `ssh`. Their
 * group's count drops. For masters, that can cost the quorum, so the change is held back.
 */
function listAbandonedNodes({ before, after }: Records): readonly DraftRow[] {
  const note = 'the count of its group decreases, and Deckhouse cleans up a machine: keep its StaticInstance';
  return hostsThatGainInstance(after, before).map((name): DraftRow => {
    const row = { ...startHostRow(name, 'node'), property: 'set up by', before: 'a StaticInstance', note };
    return after.hosts[name]!.role === 'worker'
      ? { ...row, effect: 'unknown' }
      : { ...row, ...needsRunbook(SCALE_MASTERS) };
  });
}

/** Hosts that have the same role in both records, but a StaticInstance only in `to`. */
function hostsThatGainInstance(from: ClusterRecord, to: ClusterRecord): readonly string[] {
  const hasInstance = ({ objects }: ClusterRecord, name: string): boolean =>
    Object.hasOwn(objects, `StaticInstance/${name}`);
  return Object.keys(from.hosts)
    .filter((name) => from.hosts[name]!.role === to.hosts[name]?.role)
    .filter((name) => !hasInstance(from, name) && hasInstance(to, name));
}
