import type { Change } from '../../changes/change';
import type { ChangedCluster } from '../../changes/change-report';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isSame } from '../../changes/lock/lock-text';
import { isUnknown } from '../../changes/lock/unknown-parts';
import { isUnchangedSinceCommitOf } from './program-digest';

/**
 * The library update since the lock was written, `kvorum 0.1.0 -> 0.2.0`, or undefined. A newer library may write
 * different output for the same program.
 */
export function updateOf({ library: from }: ClusterRecord, { library: to }: ClusterRecord): string | undefined {
  return from === undefined || to === undefined || from === to ? undefined : `kvorum ${from} -> ${to}`;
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
  if (!isUnknown(deployed, 'program')) return deployed.program === program;
  // The lock's commit takes the place of the digest. An update changes no tracked field and no
  // host. A row for one of those means that the commit also had changes that were never accepted.
  const isOnlyOutput = changes.every(
    ({ effect, property, before, after }) =>
      effect === 'not compared' || [property, before, after].every((part) => part === undefined),
  );
  return isOnlyOutput && deployed.accepted === undefined && isUnchangedSinceCommitOf(lock);
}

/** Marks changes as caused by a library update. The caller must ensure that the program is unchanged. */
export function markAsUpdate(changes: readonly Change[], update: string): readonly Change[] {
  return changes.map((change) => ({ ...change, madeBy: update }));
}

/** Copies the library-update marks from the full plan to a subset of its rows. */
export function copyUpdateMarks(part: readonly Change[], whole: readonly Change[]): readonly Change[] {
  const marked = whole.filter(({ madeBy }) => madeBy !== undefined);
  return part.map((change) => marked.find((one) => isSame(one, { ...change, madeBy: one.madeBy })) ?? change);
}
