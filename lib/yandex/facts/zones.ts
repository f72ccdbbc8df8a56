/** A zone of Yandex Cloud. */
export type YandexZone = 'ru-central1-a' | 'ru-central1-b' | 'ru-central1-d' | 'ru-central1-e' | 'ru-central1-f';

/** All zones, in alphabetical order. `ru-central1-c` is closed. */
export const YANDEX_ZONES: readonly YandexZone[] = [
  'ru-central1-a',
  'ru-central1-b',
  'ru-central1-d',
  'ru-central1-e',
  'ru-central1-f',
];

/** The zone in which the cloud makes and changes no machines since 16 December 2026. Those that are there run on. */
export const FULL_ZONE: YandexZone = 'ru-central1-b';

/**
 * The zones of a program that names none. They stay as they are although one of them takes no machines: with others the masters of a
 * cluster that runs would move, and lose their disks.
 */
export const UNNAMED_ZONES: readonly YandexZone[] = ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'];

/** Three zones for a new cluster. */
export const NEW_ZONES: readonly YandexZone[] = ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'];

/**
 * What to change where machines are in the full zone, or would be.
 *
 * @param fresh The zones to set.
 */
export function zonesFix(fresh: readonly string[]): string {
  return (
    `set zones: ${listed(fresh)}. If the cluster runs, run \`kvorum accept\` before that: a runbook then moves the ` +
    'machines that have to leave'
  );
}

function listed(zones: readonly string[]): string {
  return `[${zones.map((zone) => `'${zone}'`).join(', ')}]`;
}
