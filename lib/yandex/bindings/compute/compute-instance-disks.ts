import type { IResolvable } from 'cdktf';

import { exactlyOneOf, integer, object, oneOf, optional, required, text } from '../../../core/schema/schema';
import { FLAG } from '../../../terraform/fields';
import type { YandexDisk } from '../../facts/disks';
import { YANDEX_DISKS } from '../../facts/disks';
import { COMPUTE_NAME, DESCRIPTION, ID } from '../terms';

/** Whether a machine may write to a disk. */
export type DiskMode = 'READ_WRITE' | 'READ_ONLY';

/** A boot disk that is created with its machine. */
export interface ComputeInstanceBootDiskInitializeParams {
  /**
   * ID of the image. Cannot be combined with `snapshotId`.
   *
   * @default - a snapshot
   */
  readonly imageId?: string;
  /**
   * ID of the snapshot. Cannot be combined with `imageId`.
   *
   * @default - an image
   */
  readonly snapshotId?: string;
  /**
   * Size in GB, at least the size of the image. A multiple of 93 for `network-ssd-nonreplicated` and
   * `network-ssd-io-m3`.
   *
   * @default - the size of the image
   */
  readonly size?: number;
  /**
   * Type of the disk.
   *
   * @default 'network-hdd'
   */
  readonly type?: YandexDisk;
  /**
   * Block size in bytes.
   *
   * @default - 4096
   */
  readonly blockSize?: number;
  /**
   * Name of the disk.
   *
   * @default - chosen by the cloud
   */
  readonly name?: string;
  /**
   * Description of the disk.
   *
   * @default - none
   */
  readonly description?: string;
  /**
   * ID of the key that encrypts the disk.
   *
   * @default - encrypted with a key of the cloud
   */
  readonly kmsKeyId?: string;
}

/** The disk from which a machine boots. */
export interface ComputeInstanceBootDisk {
  /**
   * A new disk. Cannot be combined with `diskId`.
   *
   * @default - an existing disk
   */
  readonly initializeParams?: ComputeInstanceBootDiskInitializeParams;
  /**
   * ID of an existing disk. Cannot be combined with `initializeParams`.
   *
   * @default - a new disk
   */
  readonly diskId?: string;
  /**
   * Whether the disk is deleted with the machine.
   *
   * @default true
   */
  readonly autoDelete?: boolean | IResolvable;
  /**
   * Name of the disk in the machine: `/dev/disk/by-id/virtio-NAME`.
   *
   * @default - the ID of the disk
   */
  readonly deviceName?: string;
  /**
   * Whether the machine may write to it.
   *
   * @default 'READ_WRITE'
   */
  readonly mode?: DiskMode;
}

/** An additional disk of a machine. */
export interface ComputeInstanceSecondaryDisk {
  /** ID of the disk. */
  readonly diskId: string;
  /**
   * Name of the disk in the machine: `/dev/disk/by-id/virtio-NAME`.
   *
   * @default - the ID of the disk
   */
  readonly deviceName?: string;
  /**
   * Whether the disk is deleted with the machine.
   *
   * @default false
   */
  readonly autoDelete?: boolean | IResolvable;
  /**
   * Whether the machine may write to it.
   *
   * @default 'READ_WRITE'
   */
  readonly mode?: DiskMode;
}

/** A disk in the physical server of the machine. Its data is lost when the machine moves to another server. */
export interface ComputeInstanceLocalDisk {
  /** Size in bytes. */
  readonly sizeBytes: number;
}

/** A file system that several machines share. */
export interface ComputeInstanceFilesystem {
  /** ID of the file system. */
  readonly filesystemId: string;
  /**
   * Name with which the machine mounts it.
   *
   * @default - the ID of the file system
   */
  readonly deviceName?: string;
  /**
   * Whether the machine may write to it.
   *
   * @default 'READ_WRITE'
   */
  readonly mode?: DiskMode;
}

const MODE = oneOf<DiskMode>(['READ_WRITE', 'READ_ONLY']);
const DEVICE = text({
  pattern: /^[a-z][a-z0-9_-]{0,19}$/,
  form: 'at most 20 lower-case letters, digits, hyphens and underscores, starting with a letter',
});
const REPLACES = { change: 'replaces' } as const;

/** The schema of the boot disk. */
export const BOOT_DISK = object<ComputeInstanceBootDisk>(
  {
    initializeParams: optional(
      object<ComputeInstanceBootDiskInitializeParams>(
        {
          imageId: optional(ID, REPLACES),
          snapshotId: optional(ID, REPLACES),
          size: optional(integer({ min: 1, max: 4096, unit: 'GB' }), REPLACES),
          type: optional(oneOf<YandexDisk>(YANDEX_DISKS), { ...REPLACES, platformDefault: 'network-hdd' }),
          blockSize: optional(integer({ min: 1, unit: 'bytes' }), REPLACES),
          name: optional(COMPUTE_NAME, REPLACES),
          description: optional(DESCRIPTION, REPLACES),
          kmsKeyId: optional(ID, REPLACES),
        },
        [exactlyOneOf('imageId', 'snapshotId')],
      ),
      REPLACES,
    ),
    diskId: optional(ID, REPLACES),
    autoDelete: optional(FLAG, { ...REPLACES, platformDefault: 'true' }),
    deviceName: optional(DEVICE, REPLACES),
    mode: optional(MODE),
  },
  [exactlyOneOf('diskId', 'initializeParams')],
);

/** The schema of an additional disk. */
export const SECONDARY_DISK = object<ComputeInstanceSecondaryDisk>({
  diskId: required(ID),
  deviceName: optional(DEVICE),
  autoDelete: optional(FLAG, { platformDefault: 'false' }),
  mode: optional(MODE, { platformDefault: 'READ_WRITE' }),
});

/** The schema of a local disk. */
export const LOCAL_DISK = object<ComputeInstanceLocalDisk>({
  sizeBytes: required(integer({ min: 1, unit: 'bytes' }), REPLACES),
});

/** The schema of a shared file system. */
export const FILESYSTEM = object<ComputeInstanceFilesystem>({
  filesystemId: required(ID),
  deviceName: optional(DEVICE),
  mode: optional(MODE),
});
