import type { DraftRow } from '../../../changes/target';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';

/** What a platform adds to the review of a change. `changes` are differences between live objects and their manifests. */
export interface PlatformReview {
  /** The keys of the objects that need a repair, even without a row in the plan. */
  readonly damaged: readonly string[];
  /** Gives the manifests the live values that they must keep. */
  reviseManifests(cluster: ClusterOutput): ClusterOutput;
  /** Whether the held-back manifests would undo the work of an interrupted runbook. */
  defersManifests(changes: readonly DraftRow[]): boolean;
  /** The reasons not to make these changes. */
  validate(changes: readonly DraftRow[]): readonly string[];
}

/**
 * Reads a connected cluster. It may add live values to the lock: then the program runs again, and so does the review.
 *
 * @throws CommandError if the manifests would harm the cluster, whoever applies them.
 */
export type ReviewPlatform = (run: ApplyRun) => PlatformReview | 'lock revised';
