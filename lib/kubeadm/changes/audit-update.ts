/** A recommended audit policy that a library update has changed, and that the API servers do not have yet. */
import type { ClusterRecord } from '../../changes/lock/cluster-record';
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
