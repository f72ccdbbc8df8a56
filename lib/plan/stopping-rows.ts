import type { ClusterRecord } from '../changes/lock/cluster-record';
import { isOfConstructs } from '../changes/lock/record-parts';
import type { Row } from '../changes/target';
import { PLATFORMS } from './compare-clusters';

/**
 * Whether a row stops the synth until it is accepted. A cluster would hold such a change back, but single constructs have no
 * runbook that could deliver it.
 */
export function stopsSynth(row: Row, record: ClusterRecord): boolean {
  if (!isOfConstructs(record) || row.effect === 'refused') return false;
  return row.effect === 'needs a runbook' || PLATFORMS.some((platform) => platform.changesGuardedHosts?.(row));
}
