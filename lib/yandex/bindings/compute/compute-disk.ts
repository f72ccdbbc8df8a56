import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { atMostOneOf, integer, object, oneOf, optional, required, text } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { FLAG } from '../../../terraform/fields';
import type { YandexDisk } from '../../facts/disks';
import { YANDEX_DISKS } from '../../facts/disks';
import type { YandexZone } from '../../facts/zones';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, COMPUTE_NAME, ID, LABELS, ZONE } from '../terms';
import { reportRecreation } from './allow-recreate';
import { validateDisk } from './compute-instance-rules';

/** The disk placement group of a disk. */
export interface ComputeDiskDiskPlacementPolicy {
  /** ID of the group. It contains disks of type `network-ssd-nonreplicated`. */
  readonly diskPlacementGroupId: string;
}

/** Features of older machines. */
export interface ComputeDiskHardwareGenerationLegacyFeatures {
  /**
   * The PCI bus: `PCI_TOPOLOGY_V1` or `PCI_TOPOLOGY_V2`.
   *
   * @default - the cloud's
   */
  readonly pciTopology?: 'PCI_TOPOLOGY_V1' | 'PCI_TOPOLOGY_V2';
}

/** The hardware generation that the system on a boot disk can run on. Set one of the two fields. */
export interface ComputeDiskHardwareGeneration {
  /**
   * Older machines.
   *
   * @default - newer ones
   */
  readonly legacyFeatures?: ComputeDiskHardwareGenerationLegacyFeatures;
  /**
   * Newer machines: `{}`.
   *
   * @default - old ones
   */
  readonly generation2Features?: Readonly<Record<string, never>>;
}

/** The config of a disk. */
export interface ComputeDiskConfig extends CommonConfig {
  /**
   * Size in GB. A multiple of 93 for `network-ssd-nonreplicated` and `network-ssd-io-m3`. It can be enlarged while its
   * machine runs.
   *
   * @default 150
   */
  readonly size?: number;
  /**
   * Type of the disk. `network-ssd` provides 1000 write operations per second for each 32 GB.
   *
   * @default 'network-hdd'
   */
  readonly type?: YandexDisk;
  /**
   * Zone of the disk.
   *
   * @default - as in the provider
   */
  readonly zone?: YandexZone;
  /**
   * Block size in bytes.
   *
   * @default 4096
   */
  readonly blockSize?: 4096 | 8192 | 16384 | 32768 | 65536 | 131072;
  /**
   * ID of the image from which the disk is created. Cannot be combined with `snapshotId`.
   *
   * @default - an empty disk
   */
  readonly imageId?: string;
  /**
   * ID of the snapshot from which the disk is created. Cannot be combined with `imageId`.
   *
   * @default - an empty disk
   */
  readonly snapshotId?: string;
  /**
   * ID of the key that encrypts the disk. Without the key the data is lost.
   *
   * @default - encrypted with a key of the cloud
   */
  readonly kmsKeyId?: string;
  /**
   * The disk placement group.
   *
   * @default - none
   */
  readonly diskPlacementPolicy?: ComputeDiskDiskPlacementPolicy;
  /**
   * The hardware generation that the system on the disk can run on.
   *
   * @default - as in its image
   */
  readonly hardwareGeneration?: ComputeDiskHardwareGeneration;
  /**
   * Whether the provider can recreate the disk for a change that the plan shows as an in-place change.
   *
   * @default false
   */
  readonly allowRecreate?: boolean | IResolvable;
}

const REPLACES = { change: 'replaces' } as const;
const GENERATION = object<ComputeDiskHardwareGeneration>(
  {
    legacyFeatures: optional(
      object<ComputeDiskHardwareGenerationLegacyFeatures>({
        pciTopology: optional(oneOf(['PCI_TOPOLOGY_V1', 'PCI_TOPOLOGY_V2'])),
      }),
    ),
    generation2Features: optional(object<Readonly<Record<string, never>>>({})),
  },
  [atMostOneOf('legacyFeatures', 'generation2Features')],
);

export const COMPUTE_DISK = defineResource(
  'yandex_compute_disk',
  object<OwnProperties<ComputeDiskConfig>>(
    {
      size: optional(integer({ min: 1, unit: 'GB' }), { platformDefault: '150', change: 'replaces when smaller' }),
      type: optional(oneOf<YandexDisk>(YANDEX_DISKS), { ...REPLACES, platformDefault: 'network-hdd' }),
      zone: optional(ZONE, REPLACES),
      blockSize: optional(oneOf([4096, 8192, 16384, 32768, 65536, 131072]), { ...REPLACES, platformDefault: '4096' }),
      imageId: optional(ID, REPLACES),
      snapshotId: optional(ID, REPLACES),
      kmsKeyId: optional(ID, REPLACES),
      diskPlacementPolicy: optional(
        object<ComputeDiskDiskPlacementPolicy>({ diskPlacementGroupId: required(text({ minLength: 1 })) }),
      ),
      hardwareGeneration: optional(GENERATION),
      allowRecreate: optional(FLAG, { platformDefault: 'false' }),
      ...commonFields(COMPUTE_NAME, LABELS),
      folderId: optional(ID),
    },
    [atMostOneOf('imageId', 'snapshotId')],
  ),
  (config) => validateDisk(config, 'size'),
);

/** A disk: `yandex_compute_disk`. */
export class ComputeDisk extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = COMPUTE_DISK.type;

  /** @throws KV12xx, KV7003 with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: ComputeDiskConfig) {
    super(scope, id, COMPUTE_DISK, config);
    reportRecreation(this, config?.allowRecreate);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** State of the disk. */
  public get status(): string {
    return this.getStringAttribute('status');
  }

  /** Licences of the software on the disk. */
  public get productIds(): string[] {
    return this.getListAttribute('product_ids');
  }
}
