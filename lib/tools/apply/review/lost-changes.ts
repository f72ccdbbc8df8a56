import { describeChange } from '../../../changes/change-report';
import { isSame } from '../../../changes/lock/lock-text';
import { compareClusters } from '../../../plan/compare-clusters';
import { section } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import type { AppliedSecret } from '../record/applied-record';
import { isGone } from '../record/open-rows';
import type { LiveChanges } from './live-changes';

/** What the lock has and the cluster lacks, as after a restore. */
export interface LostChanges {
  /** The keys of the objects that sending the manifests brings back. */
  readonly objects: readonly string[];
  readonly description: string;
}

export const NOTHING_LOST: LostChanges = { objects: [], description: '' };

/**
 * Looks for the changes between the cluster's revision and the lock's. After `kvorum accept` the lock is ahead, too, but
 * the cluster has those changes.
 */
export async function findLostChanges(
  run: ApplyRun,
  { applied }: AppliedSecret,
  live: LiveChanges,
): Promise<LostChanges> {
  const { name, deployed, wanted } = run.cluster;
  if (deployed?.revision === undefined || deployed.revision.number === applied?.revision.number) return NOTHING_LOST;
  const older = applied?.record;
  const objects = [...live.changes.map(({ target }) => target.name), ...live.encrypted].filter(
    (key) => older?.objects[key] !== deployed.objects[key] || !isSame(older?.network?.[key], deployed.network?.[key]),
  );
  const others: string[] = [];
  // The operator has just said that the cluster has these changes.
  const isJustAccepted =
    deployed.accepted?.byHand !== undefined &&
    !isSame(deployed.accepted, older?.accepted) &&
    deployed.revision.number - 1 === applied?.revision.number;
  for (const row of older === undefined || isJustAccepted ? [] : compareClusters(older, deployed)) {
    // An adopted record lacks the objects that the program is about to send.
    if (row.delivery === 'deletion' && Object.hasOwn(wanted.objects, row.target.name)) continue;
    const isUnchecked = row.delivery === 'person' || row.delivery === 'interactive' || row.effect === 'needs a runbook';
    if (isUnchecked) others.push(describeChange(row));
    else if (row.delivery === 'deletion' && !(await isGone(run, row))) others.push(`the deletion of ${row.subject}`);
  }
  const description =
    (objects.length > 0
      ? `${name} lacks changes that the lock has, as after a restore or an adoption. This run delivers them.\n`
      : '') + section(`If ${name} was restored, check these changes, which apply does not repeat:`, others);
  return { objects, description };
}
