import { recordedSelector } from '../../deckhouse/changes/recorded-selectors';
import type { ApplyRun } from '../apply/apply-run';
import { stopOnProblems } from '../apply/preflight';
import type { PlatformChecks, PlatformReview } from '../apply/review/platform-review';
import { isEncrypted, objectsIn } from '../apply/tasks/manifest-objects';
import { objectTasks } from '../apply/tasks/select-tasks';
import { validateAssumedRelease } from './assumed-release';
import { describeLiveCount, findLiveSelectors, keepLiveCounts, recordSelectors } from './live-selectors';
import { groupsAheadOfLock, validateNodeCounts } from './node-counts';
import { comparePermanentGroups } from './permanent-groups';

/** Keeps `kvorum apply` from harming Deckhouse's node groups. It sends no request for a cluster that has none. */
export const DECKHOUSE_CHECKS: PlatformChecks = {
  review,
  validate: (cluster, changes, kubectl) => [
    ...validateAssumedRelease(cluster, kubectl),
    ...validateNodeCounts(cluster, changes),
  ],
};

function review(run: ApplyRun): PlatformReview | 'lock revised' {
  const { cluster, kubectl, log } = run;
  const manifests = objectTasks(cluster, false)
    .flatMap((task) => task.manifests.filter((file) => !isEncrypted(file)))
    .flatMap((file) => objectsIn(file));
  const permanent = comparePermanentGroups(manifests, { before: cluster.deployed!, after: cluster.wanted }, kubectl);
  stopOnProblems(permanent.rejected.map(({ subject, note }) => `${subject}: ${note}`));

  const selectors = findLiveSelectors(run, manifests);
  const unused = selectors.filter(({ remaining }) => remaining.length === 0);
  if (unused.length > 0) {
    recordSelectors(run, unused);
    return 'lock revised';
  }
  const kept = selectors.filter(({ group }) => recordedSelector(cluster.wanted, group) === undefined);
  log.write(permanent.warnings + kept.map(describeLiveCount).join(''));
  return {
    damaged: permanent.erased,
    reviseManifests: (output) => keepLiveCounts(output, kept),
    defersManifests: (changes) => permanent.isAheadOfLock || groupsAheadOfLock(cluster, changes).length > 0,
  };
}
