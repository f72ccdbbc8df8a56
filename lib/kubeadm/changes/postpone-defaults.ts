import { POSTPONE_DEFAULTS } from '../../changes/postponed-defaults';
import type { Plan } from '../../runbooks/plan';
import type { Refusal } from '../../runbooks/refusal';
import { isRefusal } from '../../runbooks/refusal';

/**
 * Chooses whether the next change includes the new defaults. They wait if the program needs another runbook, which may be urgent,
 * because a change can have only one.
 *
 * @param plan The cluster with the new defaults.
 * @param former The cluster without them. The same object if it has them all.
 * @param plansOf The runbooks that a plan needs.
 */
export function postponeDefaults<T>(plan: T, former: T, plansOf: (plan: T) => readonly (Plan | Refusal)[]): T {
  if (former === plan || process.env[POSTPONE_DEFAULTS]) return former;
  const [only, ...others] = plansOf(plan);
  const isDue = only !== undefined && others.length === 0 && !isRefusal(only);
  return isDue && only.operation === 'reconfigure-control-plane' ? plan : former;
}
