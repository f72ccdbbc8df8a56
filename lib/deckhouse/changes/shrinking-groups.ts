import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isSameOrItsDigest, recordedContents } from '../../changes/lock/contents';
import { kindOf } from '../../changes/lock/object-keys';
import type { DraftRow } from '../../changes/target';
import { fieldAt } from '../../core/schema/fields-at';
import { ARBITER } from '../nodes/arbiter';

const COUNT = 'spec.staticInstances.count';
const MEMBER_COUNTS = [COUNT, 'spec.cloudInstances.minPerZone', 'spec.cloudInstances.maxPerZone'];

/** Says in the row of a lower count of static nodes what Deckhouse does. Other rows are unchanged. */
export function withWipeNote(row: DraftRow): DraftRow {
  if (findShrinkingGroups([row]).length === 0) return row;
  return { ...row, note: 'Deckhouse chooses which machines leave the group, and wipes them' };
}

/** Whether the row of a node group wipes machines, or changes the number of etcd members. */
export function changesGuardedHosts(row: DraftRow): boolean {
  const { target, property, after } = row;
  const isArbiter = target.name === `NodeGroup/${ARBITER}`;
  if (property === undefined) return isArbiter && after !== undefined;
  const hasMembers = isArbiter || target.name === 'NodeGroup/master';
  return (hasMembers && MEMBER_COUNTS.includes(property)) || findShrinkingGroups([row]).length > 0;
}

/** A node group whose manifest has fewer static nodes than the cluster. Deckhouse would wipe the other machines. */
export interface ShrinkingGroup {
  /** The key of the object: `NodeGroup/worker`. */
  readonly key: string;
  readonly live: number;
  readonly sent: number;
}

/** @param changes The differences between live objects and their manifests. */
export function findShrinkingGroups(changes: readonly DraftRow[]): readonly ShrinkingGroup[] {
  return changes
    .filter(({ target, property }) => kindOf(target.name) === 'NodeGroup' && property === COUNT)
    .map(({ target, before = 0, after = 0 }) => ({ key: target.name, live: Number(before), sent: Number(after) }))
    .filter(({ live, sent }) => live > sent);
}

/** Whether a record has at least as many static nodes in a group as the cluster. */
export function coversLiveCount(record: ClusterRecord, { key, live }: ShrinkingGroup): boolean {
  const held = Object.values(record.held).map((values) => fieldAt(values, `${key} spec.staticInstances`, 'count'));
  return [recordedContents(record, key)?.[COUNT], ...held].some((count) =>
    typeof count === 'number' ? count >= live : isSameOrItsDigest(count, live),
  );
}
