import { sortByUrgency } from '../change';
import { kindOf } from '../lock/object-keys';
import { diffHeldValues, isCoveredByHold } from '../rows/held-values';
import { diffGuardedHosts, diffWorkers } from '../rows/hosts';
import { diffTrackedFields, listUncomparedFields } from '../rows/object-settings';
import { diffReplacedNetwork, networkDelivery, withNetworkObjects } from '../rows/pod-network';
import { diffObjectContents } from '../rows/remaining-differences';
import { diffZones } from '../rows/zones';
import type { DraftRow, Row } from '../target';
import { startRow } from '../target';
import { addDeliveries } from './deliveries';
import type { Comparison } from './platform-rules';
import { withoutSecretValues } from './secret-values';

/** Lists the changes between two records of a cluster, the blocking ones first. */
export function compareRecords(comparison: Comparison): readonly Row[] {
  const whole = { ...comparison, ...withNetworkObjects(comparison) };
  const rows = addDeliveries(whole, listRows(whole)).map((row) => ({
    ...row,
    ...networkDelivery(row, comparison.after),
  }));
  return sortByUrgency([...diffReplacedNetwork(comparison), ...rows]);
}

/** The specific steps run first. Each later step gets their rows, and adds only what they do not report. */
function listRows(comparison: Comparison): readonly DraftRow[] {
  const { before, after, platforms } = comparison;
  if (before.platform !== after.platform) {
    const note = 'another distribution needs a cluster of its own';
    const values = { before: before.platform, after: after.platform };
    return [{ ...startRow('cluster', 'distribution'), ...values, effect: 'refused', note }];
  }
  const hosts = diffGuardedHosts(comparison);
  const fields = diffTrackedFields(comparison);
  const held = diffHeldValues(comparison, [...hosts, ...fields]);
  const specific = [
    ...hosts,
    ...platforms.flatMap((platform) => platform.diffObjects?.(comparison) ?? []),
    ...held,
    ...fields.filter((row) => !isCoveredByHold(row, held)),
  ];
  const objects = diffObjectContents(comparison, specific).map((row) =>
    platforms.reduce((revised, { reviseObjectRow }) => reviseObjectRow?.(revised, comparison) ?? revised, row),
  );
  return sortByUrgency([
    ...specific,
    ...diffWorkers(comparison, [...specific, ...objects]),
    ...objects,
    ...diffZones(comparison, specific),
    ...listUncomparedFields(comparison),
  ]).map((row) => (row.target.type === 'object' ? withoutSecretValues(kindOf(row.target.name), row) : row));
}
