import { listShippedPolicies } from '../../audit/shipped-policies';
import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { toStoredPolicy } from '../../changes/lock/shown-values';
import { STORED } from '../../changes/lock/stored-values';
import { withChangedRules } from '../../changes/rows/audit-rules';
import type { DraftRow } from '../../changes/target';
import { recordedAudit } from './describe-cluster';

/** Adds the changed rules to the row of the audit policy. Other rows are unchanged. */
export function reviseAuditRow(row: DraftRow, { before, after }: Records): DraftRow {
  if (row.target.name !== 'kubeadm' || row.property !== 'audit') return row;
  return withChangedRules(row, policyOf(before, row.before), policyOf(after, row.after));
}

function policyOf({ auditPolicies }: ClusterRecord, digest: unknown = STORED.none): readonly unknown[] | undefined {
  if (digest === STORED.none) return [];
  const stored = auditPolicies?.[String(digest)];
  if (stored !== undefined) return stored;
  const shipped = listShippedPolicies().find((policy) => recordedAudit(policy) === digest);
  return shipped && toStoredPolicy(shipped.spec);
}
