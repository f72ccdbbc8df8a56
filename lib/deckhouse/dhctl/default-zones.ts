import { itemsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { writeAssumedZones } from '../../roles/assumed-zones';
import type { ClusterContext } from '../../roles/cluster-context';
import type { YandexZone } from '../../yandex/facts/zones';
import { YANDEX_ZONES } from '../../yandex/facts/zones';
import { DeckhouseRelease } from '../release';
import { newZones } from '../rules/yandex/zones';

/** The props of `DhctlYandexCloud` that say where machines are. */
interface PlacingProps {
  readonly zones?: readonly YandexZone[] | 'all';
  readonly existingZoneToSubnetIDMap?: unknown;
  readonly migrated?: boolean;
}

/**
 * The `zones` of a YandexClusterConfiguration; undefined if it has none. dhctl reassigns the machines whenever that list
 * changes, so only a new cluster gets a default.
 *
 * @param groups The groups of machines. Their own zones must be among the cluster's.
 */
export function bindZones(
  context: ClusterContext,
  { zones, existingZoneToSubnetIDMap, migrated }: PlacingProps,
  groups: readonly unknown[],
): readonly YandexZone[] | undefined {
  if (zones !== undefined) return zones === 'all' ? undefined : zones;
  const { deployed, chart } = context;
  if (deployed !== undefined)
    return deployed.fields['YandexClusterConfiguration zones']?.value as YandexZone[] | undefined;
  // Only a running cluster is migrated.
  if (migrated === true) return undefined;
  const subnets = isPlain(existingZoneToSubnetIDMap) ? Object.keys(existingZoneToSubnetIDMap) : [];
  const release = DeckhouseRelease.find(chart) ?? DeckhouseRelease.DEFAULT;
  const wanted = [
    ...(subnets.length > 0 ? subnets : newZones(release)),
    ...groups.flatMap((one) => itemsAt(one, 'zones')),
  ];
  const assumed = YANDEX_ZONES.filter((zone) => wanted.includes(zone));
  writeAssumedZones(context, assumed);
  return assumed;
}
