import { POSTPONE_DEFAULTS } from '../../../changes/postponed-defaults';
import { mayBeNewDefault } from '../../../plan/compare-clusters';
import { CommandError } from '../../system/errors';
import type { ApplyRun } from '../apply-run';
import type { PlatformChecks } from './platform-review';
import type { ReviewedChange } from './review-change';
import { reviewChange } from './review-change';

/** The environment of a synth that leaves out the new defaults that need a runbook. */
export const WITHOUT_NEW_DEFAULTS = { [POSTPONE_DEFAULTS]: '1' };

/**
 * Reviews the change. If it cannot begin, and only new defaults need its runbook, it reviews the rest without them: that
 * runbook needs every master, while the operator's own change may not.
 *
 * @throws CommandError as `reviewChange`.
 */
export async function reviewOrPostponeDefaults(run: ApplyRun, checks: PlatformChecks): Promise<ReviewedChange> {
  try {
    return await reviewChange(run, checks);
  } catch (e) {
    const { rows } = run.cluster;
    const ofRunbook = rows.filter(({ effect }) => effect === 'needs a runbook');
    const mayWait = ofRunbook.length > 0 && ofRunbook.every(mayBeNewDefault) && rows.length > ofRunbook.length;
    if (!(e instanceof CommandError) || !mayWait) throw e;
    await run.synthesize(WITHOUT_NEW_DEFAULTS);
    if (run.cluster.rows.some(({ effect }) => effect === 'needs a runbook')) throw e;
    run.log.write(`${e.message}\nThe new defaults of kvorum wait for a later apply. Without them:\n`);
    return reviewChange(run, checks);
  }
}
