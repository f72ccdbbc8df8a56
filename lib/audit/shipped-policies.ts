import { AuditPolicy } from './policy';

/** The recommended policies of all releases. A lock that has only the digest of one of these still shows its rules. */
export function listShippedPolicies(): readonly AuditPolicy[] {
  return [AuditPolicy.recommended(), AuditPolicy.recommended()._formerly()];
}
