import type { Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { STORED } from '../../changes/lock/stored-values';
import type { DraftRow } from '../../changes/target';
import type { ClusterDescription } from '../../roles/cluster-description';

const PROPERTY = 'anonymousRequests';

/** A record has this field if the API servers limit anonymous requests. The string is stored in locks. */
export const ANONYMOUS_FIELD = `kubeadm ${PROPERTY}`;

/** The runbooks that give running API servers the flag. */
export const SETS_ANONYMOUS_LIMIT: readonly string[] = ['upgrade-kubernetes', 'reconfigure-control-plane'];

/** Records that the API servers limit anonymous requests. */
export function withAnonymousLimit(description: ClusterDescription): ClusterDescription {
  const field = { value: STORED.healthOnly, change: 'is set when the cluster is made' } as const;
  return { ...description, fields: { ...description.fields, [ANONYMOUS_FIELD]: field } };
}

/**
 * Whether an upgrade by kvorum 0.3 or earlier may have left out `--authentication-config`. Its locks show only that
 * some runbook has run. Without one, the cluster was created with its version, and has the flag.
 */
export function mayLackAnonymousLimit({ fields, accepted }: ClusterRecord): boolean {
  return accepted !== undefined && !Object.hasOwn(fields, ANONYMOUS_FIELD);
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
