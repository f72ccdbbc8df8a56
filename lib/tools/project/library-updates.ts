import type { Change } from '../../changes/change';
import type { ChangedCluster } from '../../changes/change-report';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isSame } from '../../changes/lock/lock-text';
import { isUnchangedSinceCommitOf } from './program-digest';

/** Locks of format 1 do not name their writer. Only this release wrote them. */
const WRITER_OF_FORMAT_1 = '0.1.0';

/** A newer library may write other output for the same program: `kvorum 0.1.0 -> 0.2.0`. Undefined without an update. */
export function updateOf({ library: from = WRITER_OF_FORMAT_1 }: ClusterRecord, to: ClusterRecord): string | undefined {
  return to.library === undefined || from === to.library ? undefined : `kvorum ${from} -> ${to.library}`;
}

/**
 * Whether the program in the working folder is the one that a cluster's lock entry was written for.
 *
 * @param lock The path of the lock.
 * @param program The digest of the program; undefined if it is unknown.
 */
export function isProgramOfLock(
  { deployed, changes }: ChangedCluster,
  lock: string,
  program: string | undefined,
): boolean {
  if (program === undefined) return false;
  if (deployed.library !== undefined) return deployed.program === program;
  // Format 1 has no digest of the program, so the commit of the lock has to stand for it. An update changes no tracked field
  // and no host: such a row shows that the commit also had changes that were never accepted.
  const isOnlyOutput = changes.every(
    ({ effect, property, before, after }) =>
      effect === 'not compared' || [property, before, after].every((part) => part === undefined),
  );
  return isOnlyOutput && deployed.accepted === undefined && isUnchangedSinceCommitOf(lock);
}

/** Marks changes as those of an update. The caller knows that the program is unchanged. */
export function markAsUpdate(changes: readonly Change[], update: string): readonly Change[] {
  return changes.map((change) => ({ ...change, madeBy: update }));
}

/** A part of a plan with the marks that the same rows have in the whole of it. */
export function markedAs(part: readonly Change[], whole: readonly Change[]): readonly Change[] {
  const marked = whole.filter(({ madeBy }) => madeBy !== undefined);
  return part.map((change) => marked.find((one) => isSame(one, { ...change, madeBy: one.madeBy })) ?? change);
}
