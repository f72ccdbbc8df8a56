import type { DraftRow } from '../../../changes/target';
import type { Kubectl } from '../../system/kubectl';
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
}

/** The checks that only a platform can make. The run is connected. */
export interface PlatformChecks {
  /**
   * Reads a recorded cluster. It may add live values to the lock: then the program runs again, and so does the review.
   *
   * @throws CommandError if the manifests would harm the cluster, whoever applies them.
   */
  review(run: ApplyRun): PlatformReview | 'lock revised';
  /** The reasons not to make changes to live objects, also while a cluster is being created. */
  validate(cluster: ClusterOutput, changes: readonly DraftRow[], kubectl: Kubectl): readonly string[];
}
