import { FULL_ZONE, NEW_ZONES, YANDEX_ZONES } from '../../../yandex/facts/zones';
import type { DeckhouseRelease } from '../../release';

/** A cluster's default zones, in the order in which dhctl fills them. */
export function allZones(release: DeckhouseRelease): readonly string[] {
  const listedOnly = release.has('yandexZoneE') ? ['ru-central1-f'] : ['ru-central1-e', 'ru-central1-f'];
  return YANDEX_ZONES.filter((zone) => !listedOnly.includes(zone));
}

/** The default zones that accept new machines. */
export function openZones(release: DeckhouseRelease): readonly string[] {
  return allZones(release).filter((zone) => zone !== FULL_ZONE);
}

/** The zones for the masters of a new cluster. */
export function newZones(release: DeckhouseRelease): readonly string[] {
  return NEW_ZONES.filter((zone) => allZones(release).includes(zone));
}

/** The zones of a group's machines, as dhctl derives them from both lists. */
export function usedZones(
  own: readonly string[] | undefined,
  cluster: readonly string[] | undefined,
  release: DeckhouseRelease,
): readonly string[] {
  const all = cluster === undefined || cluster.length === 0 ? allZones(release) : cluster;
  const common = (own ?? all).filter((zone) => all.includes(zone));
  return common.length === 0 ? all : common;
}
