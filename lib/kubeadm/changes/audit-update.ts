/** A recommended audit policy that a library update has changed, and that the API servers do not have yet. */
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import type { Plan } from '../../runbooks/plan';
import type { Refusal } from '../../runbooks/refusal';
import { isRefusal } from '../../runbooks/refusal';
import type { ClusterLayout } from '../props/cluster-plan';
import { recordedAudit } from './describe-cluster';

/** The plan with the audit policy of the lock, if only the library has changed that policy. Otherwise the same plan. */
export function withoutAuditUpdate<T extends ClusterLayout>(plan: T, deployed: ClusterRecord | undefined): T {
  const { audit } = plan.input;
  const locked = deployed?.fields['kubeadm audit']?.value;
  if (audit === undefined || locked === undefined || locked === recordedAudit(audit)) return plan;
  const former = audit._formerly();
  return locked === recordedAudit(former) ? { ...plan, input: { ...plan.input, audit: former } } : plan;
}

/**
 * The plan without the update if the program needs another runbook, which may be urgent. A change can have only one.
 *
 * @param plansOf The runbooks that a plan needs.
 */
export function postponeAuditUpdate<T extends ClusterLayout>(
  plan: T,
  deployed: ClusterRecord | undefined,
  plansOf: (plan: T) => readonly (Plan | Refusal)[],
): T {
  const postponed = withoutAuditUpdate(plan, deployed);
  if (postponed === plan) return plan;
  const [only, ...others] = plansOf(plan);
  const isDue = only !== undefined && others.length === 0 && !isRefusal(only);
  return isDue && only.operation === 'reconfigure-control-plane' ? plan : postponed;
}
