import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { map, object, oneOf, optional, required, text } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { blocks, DURATION, FLAG } from '../../../terraform/fields';
import type { YandexGpuPlatform, YandexPlatform } from '../../facts/platforms';
import { GPU_PLATFORMS, YANDEX_PLATFORMS } from '../../facts/platforms';
import type { YandexZone } from '../../facts/zones';
import { YandexResource } from '../resource';
import type { CommonConfig } from '../terms';
import { commonFields, COMPUTE_NAME, HOST_NAME, ID, LABELS, ZONE } from '../terms';
import { reportRecreation } from './allow-recreate';
import type {
  ComputeInstanceBootDisk,
  ComputeInstanceFilesystem,
  ComputeInstanceLocalDisk,
  ComputeInstanceSecondaryDisk,
} from './compute-instance-disks';
import { BOOT_DISK, FILESYSTEM, LOCAL_DISK, SECONDARY_DISK } from './compute-instance-disks';
import type { ComputeInstanceNetworkInterface, ComputeInstanceNetworkInterfaceList } from './compute-instance-network';
import { NETWORK_INTERFACE } from './compute-instance-network';
import type {
  ComputeInstanceMetadataOptions,
  ComputeInstancePlacementPolicy,
  ComputeInstanceResources,
  ComputeInstanceSchedulingPolicy,
} from './compute-instance-parts';
import { METADATA_OPTIONS, PLACEMENT_POLICY, RESOURCES, SCHEDULING_POLICY } from './compute-instance-parts';
import { validateInstance } from './compute-instance-rules';

/** The config of a machine. */
export interface ComputeInstanceConfig extends CommonConfig {
  /** CPU and memory. */
  readonly resources: ComputeInstanceResources;
  /** The boot disk. */
  readonly bootDisk: ComputeInstanceBootDisk;
  /** The network interfaces. */
  readonly networkInterface: readonly ComputeInstanceNetworkInterface[] | IResolvable;
  /**
   * Host name. If it contains or ends with a dot, it is the full name; otherwise the full name is
   * `HOSTNAME.REGION.internal`.
   *
   * @default - the ID of the machine
   */
  readonly hostname?: string;
  /**
   * Zone of the machine.
   *
   * @default - as in the provider
   */
  readonly zone?: YandexZone;
  /**
   * The processor platform.
   *
   * @default 'standard-v1'
   */
  readonly platformId?: YandexPlatform | YandexGpuPlatform;
  /**
   * Metadata that programs on the machine can read, including `user-data` and `ssh-keys`. A change reaches the machine,
   * but does not set it up again.
   *
   * @default - none
   */
  readonly metadata?: Readonly<Record<string, string>>;
  /**
   * Access to the metadata from inside the machine.
   *
   * @default - open
   */
  readonly metadataOptions?: ComputeInstanceMetadataOptions;
  /**
   * Additional disks. At most 3 when the machine is created; you can add more later.
   *
   * @default - none
   */
  readonly secondaryDisk?: readonly ComputeInstanceSecondaryDisk[] | IResolvable;
  /**
   * Disks in the physical server.
   *
   * @default - none
   */
  readonly localDisk?: readonly ComputeInstanceLocalDisk[] | IResolvable;
  /**
   * Shared file systems.
   *
   * @default - none
   */
  readonly filesystem?: readonly ComputeInstanceFilesystem[] | IResolvable;
  /**
   * Whether Terraform can stop the machine for a change that requires it. Otherwise such a change fails.
   *
   * @default false
   */
  readonly allowStoppingForUpdate?: boolean | IResolvable;
  /**
   * Whether the provider can recreate the machine for a change that the plan shows as an in-place change.
   *
   * @default false
   */
  readonly allowRecreate?: boolean | IResolvable;
  /**
   * ID of the service account whose tokens programs on the machine can get.
   *
   * @default - none
   */
  readonly serviceAccountId?: string;
  /**
   * Placement of the machine on the servers of its zone.
   *
   * @default - anywhere
   */
  readonly placementPolicy?: ComputeInstancePlacementPolicy;
  /**
   * Whether the cloud can stop the machine.
   *
   * @default - only for maintenance
   */
  readonly schedulingPolicy?: ComputeInstanceSchedulingPolicy;
  /**
   * What happens to the machine during maintenance of its server.
   *
   * @default - `unspecified`
   */
  readonly maintenancePolicy?: 'unspecified' | 'migrate' | 'restart';
  /**
   * Time between a maintenance notice and the start of the maintenance.
   *
   * @default - the cloud's
   */
  readonly maintenanceGracePeriod?: string;
  /**
   * Whether network traffic is handled by software or with hardware acceleration.
   *
   * @default 'standard'
   */
  readonly networkAccelerationType?: 'standard' | 'software_accelerated';
  /**
   * ID of the GPU cluster.
   *
   * @default - none
   */
  readonly gpuClusterId?: string;
}

const STOPS = { change: 'stops' } as const;
const REPLACES = { change: 'replaces' } as const;
export const COMPUTE_INSTANCE = defineResource(
  'yandex_compute_instance',
  object<OwnProperties<ComputeInstanceConfig>>({
    resources: required(RESOURCES, STOPS),
    bootDisk: required(BOOT_DISK, REPLACES),
    networkInterface: required(blocks(NETWORK_INTERFACE, { minItems: 1 }), STOPS),
    hostname: optional(HOST_NAME, REPLACES),
    zone: optional(ZONE, REPLACES),
    platformId: optional(oneOf<YandexPlatform | YandexGpuPlatform>([...YANDEX_PLATFORMS, ...GPU_PLATFORMS]), {
      ...STOPS,
      platformDefault: 'standard-v1',
    }),
    metadata: optional(map(text())),
    metadataOptions: optional(METADATA_OPTIONS),
    secondaryDisk: optional(blocks(SECONDARY_DISK, { maxItems: 15 })),
    localDisk: optional(blocks(LOCAL_DISK), REPLACES),
    filesystem: optional(blocks(FILESYSTEM)),
    allowStoppingForUpdate: optional(FLAG, { platformDefault: 'false' }),
    allowRecreate: optional(FLAG, { platformDefault: 'false' }),
    serviceAccountId: optional(ID),
    placementPolicy: optional(PLACEMENT_POLICY, STOPS),
    schedulingPolicy: optional(SCHEDULING_POLICY, STOPS),
    maintenancePolicy: optional(oneOf(['unspecified', 'migrate', 'restart'])),
    maintenanceGracePeriod: optional(DURATION),
    networkAccelerationType: optional(oneOf(['standard', 'software_accelerated']), {
      ...STOPS,
      platformDefault: 'standard',
    }),
    gpuClusterId: optional(ID, REPLACES),
    ...commonFields(COMPUTE_NAME, LABELS),
    folderId: optional(ID, STOPS),
  }),
  validateInstance,
);

/** A machine: `yandex_compute_instance`. */
export class ComputeInstance extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = COMPUTE_INSTANCE.type;

  /** @throws KV12xx, KV7001 to KV7004 with all problems in one error. */
  public constructor(scope: Construct, id: string, config: ComputeInstanceConfig) {
    super(scope, id, COMPUTE_INSTANCE, config);
    reportRecreation(this, config.allowRecreate);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** Full host name. */
  public get fqdn(): string {
    return this.getStringAttribute('fqdn');
  }

  /** State of the machine. */
  public get status(): string {
    return this.getStringAttribute('status');
  }

  /** The network interfaces in the cloud. */
  public get networkInterface(): ComputeInstanceNetworkInterfaceList {
    const read = (index: number, name: string): string =>
      this.getStringAttribute(`network_interface[${index}].${name}`);
    return {
      get: (index) => ({
        ipAddress: read(index, 'ip_address'),
        natIpAddress: read(index, 'nat_ip_address'),
        macAddress: read(index, 'mac_address'),
      }),
    };
  }
}
