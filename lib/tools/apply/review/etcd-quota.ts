import { isSame } from '../../../changes/lock/lock-text';
import type { Row } from '../../../changes/target';
import { fieldAt } from '../../../core/schema/fields-at';

/** The findings that a larger quota ends. */
export const QUOTA_FINDINGS: readonly string[] = ['etcd-quota-exceeded', 'etcd-quota-low'];

/** Whether a row changes the quota of etcd. The cluster may accept no writes until its runbook is done. */
export function changesEtcdQuota({ effect, before, after }: Row): boolean {
  const [from, to] = [before, after].map((flags) => fieldAt(flags, 'quota-backend-bytes'));
  return effect === 'needs a runbook' && !isSame(from, to);
}
