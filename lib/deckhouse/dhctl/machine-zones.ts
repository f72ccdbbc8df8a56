import type { RecordedField } from '../../changes/lock/cluster-record';
import { isPlain } from '../../core/schema/type-guards';
import { UNNAMED_ZONES, YANDEX_ZONES } from '../../yandex/facts/zones';
import type { FieldValues } from '../kinds/kind';

/**
 * The zone of each machine that dhctl creates in Yandex Cloud. dhctl reassigns the zones in alphabetical order on every
 * converge, so changing the list also moves machines that were not meant to change.
 *
 * @param prefix The cluster prefix, which starts every machine name.
 * @param document The YandexClusterConfiguration.
 */
export function machineZones(prefix: string, document: FieldValues): Readonly<Record<string, RecordedField>> {
  const { masterNodeGroup, nodeGroups } = document;
  const groups = Array.isArray(nodeGroups) ? (nodeGroups as readonly unknown[]) : [];
  return Object.fromEntries([
    ...zonesOf(document, { name: 'master', ...(masterNodeGroup as object) }, prefix, 'moves masters'),
    ...groups.flatMap((group) => zonesOf(document, group, prefix, 'moves nodes')),
  ]);
}

function zonesOf(
  { zones, existingZoneToSubnetIDMap }: FieldValues,
  group: unknown,
  prefix: string,
  change: RecordedField['change'],
): readonly (readonly [string, RecordedField])[] {
  if (!isPlain(group) || typeof group.replicas !== 'number') return [];
  const { name, replicas, zones: own } = group;
  const subnets = isPlain(existingZoneToSubnetIDMap) ? Object.keys(existingZoneToSubnetIDMap) : [];
  const made = Array.isArray(zones) || Array.isArray(own) ? YANDEX_ZONES : UNNAMED_ZONES;
  const known: readonly string[] = subnets.length > 0 ? subnets : made;
  const isIn = (list: unknown, zone: string): boolean => !Array.isArray(list) || list.includes(zone);
  const places = known.filter((zone) => isIn(zones, zone) && isIn(own, zone)).sort();
  if (places.length === 0) return [];
  const role = change === 'moves masters' ? 'master' : 'node';
  return Array.from({ length: replicas }, (_, i) => {
    return [`${role}/${prefix}-${String(name)}-${i} zone`, { value: places[i % places.length], change }] as const;
  });
}
