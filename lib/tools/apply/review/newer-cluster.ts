import { stringAt } from '../../../core/schema/fields-at';
import { rejectNewerRelease } from '../../accept/newer-release';
import { CommandError } from '../../system/errors';
import { Kubectl } from '../../system/kubectl';
import type { ApplyRun } from '../apply-run';
import { APPLIED_SECRET, AppliedSecret } from '../record/applied-record';

/** A broken cluster must not delay its own restore for long. */
const SECONDS = 5;

/**
 * Checks the cluster's own record for a command that also works without the API. If the API is silent, or is another
 * cluster's, there is nothing to check.
 *
 * @throws CommandError if a newer release has stored the record.
 */
export function rejectNewerCluster(run: ApplyRun): void {
  const identity = run.cluster.deployed?.identity;
  if (identity !== undefined && run.api.choose())
    rejectNewerRelease(APPLIED_SECRET, readRelease(identity), run.options);
}

function readRelease(identity: string): string | undefined {
  const kubectl = new Kubectl(undefined, SECONDS);
  try {
    const [namespace] = kubectl.get({ resource: 'namespace', names: ['kube-system'] }).objects;
    return stringAt(namespace, 'metadata', 'uid') === identity ? AppliedSecret.read(kubectl)?.release : undefined;
  } catch (e) {
    if (e instanceof CommandError) return undefined;
    throw e;
  }
}
