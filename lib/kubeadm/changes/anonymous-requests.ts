import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { STORED } from '../../changes/lock/stored-values';
import { isUnknown } from '../../changes/lock/unknown-parts';
import type { DraftRow } from '../../changes/target';
import type { ClusterDescription } from '../../roles/cluster-description';

const PROPERTY = 'anonymousRequests';

/** A record has this field if the API servers limit anonymous requests. The string is stored in locks. */
export const ANONYMOUS_FIELD = `kubeadm ${PROPERTY}` as const;

/** The runbooks that give running API servers the flag. */
export const SETS_ANONYMOUS_LIMIT: readonly string[] = ['upgrade-kubernetes', 'reconfigure-control-plane'];

/** Records that the API servers limit anonymous requests. */
export function withAnonymousLimit(description: ClusterDescription): ClusterDescription {
  const field = { value: STORED.healthOnly, change: 'is set when the cluster is made' } as const;
  return { ...description, fields: { ...description.fields, [ANONYMOUS_FIELD]: field } };
}

/** Records that the limit stays unknown, because no runbook of this plan sets the flag. */
export function withUnknownAnonymousLimit(description: ClusterDescription): ClusterDescription {
  return { ...description, _unknown: [...(description._unknown ?? []), ANONYMOUS_FIELD] };
}

/** Whether running API servers may lack `--authentication-config`, although their version has the limit. */
export function mayLackAnonymousLimit(record: ClusterRecord): boolean {
  return isUnknown(record, ANONYMOUS_FIELD);
}

/** Assigns the row of `ANONYMOUS_FIELD` to the runbook that sets the flag, or drops it if the cluster has the flag. */
export function reviseAnonymousRow(
  rows: readonly DraftRow[],
  { before }: Records,
  isNewInVersion: boolean,
): readonly DraftRow[] {
  const upgrade = rows.find(({ property }) => property === 'kubernetesVersion');
  return rows.flatMap((row) => {
    if (row.property !== PROPERTY) return [row];
    const isNeeded = isNewInVersion || mayLackAnonymousLimit(before);
    if (!isNeeded || row.after === undefined || upgrade?.effect === 'refused') return [];
    const effect = 'sets --authentication-config, so other anonymous requests get 401';
    return {
      ...row,
      before: isNewInVersion ? 'allowed' : 'not recorded',
      ...(upgrade?.runbook !== undefined && { runbook: upgrade.runbook }),
      note: isNewInVersion ? effect : `${effect}; API servers that have the flag are not restarted`,
    };
  });
}
