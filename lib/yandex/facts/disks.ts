/** A type of network disk. `network-ssd-nonreplicated` has one copy of the data, the others have several. */
export type YandexDisk = 'network-hdd' | 'network-ssd' | 'network-ssd-nonreplicated' | 'network-ssd-io-m3';

/** All disk types. */
export const YANDEX_DISKS: readonly YandexDisk[] = [
  'network-ssd',
  'network-hdd',
  'network-ssd-nonreplicated',
  'network-ssd-io-m3',
];

/** The size of a disk that sets none, in GB. */
export const DEFAULT_DISK_SIZE = 150;

/** For some disk types, the size must be a multiple of this many gigabytes. */
export const DISK_STEP = 93;

/** Whether the size of a disk of this type must be a multiple of `DISK_STEP`. */
export function hasSteps(type: unknown): boolean {
  return type === 'network-ssd-nonreplicated' || type === 'network-ssd-io-m3';
}

/** The wording of an error about the size of such a disk. */
export const DISK_SIZES = {
  message: 'the size is not a multiple of 93 GB, which this disk type requires',
  allowed: '93, 186, 279, ... GB',
};
