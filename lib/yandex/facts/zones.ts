/** A Yandex Cloud zone. */
export type YandexZone = 'ru-central1-a' | 'ru-central1-b' | 'ru-central1-d' | 'ru-central1-e' | 'ru-central1-f';

/** All zones, in alphabetical order. `ru-central1-c` is closed. */
export const YANDEX_ZONES: readonly YandexZone[] = [
  'ru-central1-a',
  'ru-central1-b',
  'ru-central1-d',
  'ru-central1-e',
  'ru-central1-f',
];

/** The zone in which machines cannot be created or changed since 16 December 2026. Existing machines keep running. */
export const FULL_ZONE: YandexZone = 'ru-central1-b';

/**
 * The zones of a `YandexNetwork` without `zones`, and of a cluster whose lock has none. One of them accepts no new
 * machines, but the list must not change: running machines would move and lose their disks.
 */
export const UNNAMED_ZONES: readonly YandexZone[] = ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'];

/** The default zones of a new cluster. */
export const NEW_ZONES: readonly YandexZone[] = ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'];

/**
 * The suggested fix if machines are, or would be, in the full zone.
 *
 * @param fresh The zones to set.
 */
export function zonesFix(fresh: readonly string[]): string {
  return (
    `set zones: ${formatZones(fresh)}. If the cluster runs but is not in the lock, first acknowledge this, and run ` +
    '`kvorum accept --adopt`. With other zones, a runbook then moves the machines that have to leave'
  );
}

/** Formats zones as they are written in a program. */
export function formatZones(zones: readonly string[]): string {
  return `[${zones.map((zone) => `'${zone}'`).join(', ')}]`;
}
