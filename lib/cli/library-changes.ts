import type { Change } from '../changes/change';
import type { ClusterRecord } from '../changes/cluster-record';
import { isSame } from '../changes/judge-field';

/** A newer library may write other output for the same program: `kvorum 0.1.0 -> 0.2.0`. Undefined without an update. */
export function updateOf(
  { library: from = 'an earlier version' }: ClusterRecord,
  to: ClusterRecord,
): string | undefined {
  return to.library === undefined || from === to.library ? undefined : `kvorum ${from} -> ${to.library}`;
}

/**
 * Marks the changes that an update of the library has made. That is only known where the program is the one that the lock was written for.
 *
 * @param written The cluster as a program has it with the library of today.
 * @param program Tells the digest of that program. It reads every file, so it is only asked after an update.
 */
export function markedByLibrary(
  changes: readonly Change[],
  deployed: ClusterRecord,
  written: ClusterRecord,
  program: () => string | undefined,
): readonly Change[] {
  const madeBy = updateOf(deployed, written);
  if (madeBy === undefined || deployed.program === undefined || deployed.program !== program()) return changes;
  return changes.map((change) => ({ ...change, madeBy }));
}

/** A part of a plan with the marks that the same rows have in the whole of it. */
export function markedAs(part: readonly Change[], whole: readonly Change[]): readonly Change[] {
  const marked = whole.filter(({ madeBy }) => madeBy !== undefined);
  return part.map((change) => marked.find((one) => isSame(one, { ...change, madeBy: one.madeBy })) ?? change);
}
