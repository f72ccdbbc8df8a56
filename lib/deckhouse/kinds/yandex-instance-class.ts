import { flag, integer, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { YandexDisk } from '../../yandex/facts/disks';
import { YANDEX_DISKS } from '../../yandex/facts/disks';
import type { YandexCoreFraction } from '../../yandex/facts/platforms';
import type { PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/** Whether network traffic is handled by software or with hardware acceleration. */
export type YandexNetworkType = 'Standard' | 'SoftwareAccelerated';

/**
 * The fields of a YandexInstanceClass. A change of any field except `networkType` replaces the nodes that use it.
 *
 * @see https://deckhouse.io/modules/cloud-provider-yandex/cr.html#yandexinstanceclass
 */
export interface YandexInstanceClassSpec {
  /** Number of cores. */
  readonly cores: number;
  /** Memory, in MB. The cloud sells whole gigabytes (multiples of 1024). */
  readonly memory: number;
  /**
   * Guaranteed share of each core, in percent.
   *
   * @default 100
   */
  readonly coreFraction?: YandexCoreFraction;
  /**
   * Number of GPUs. They need a `platformID` that has them, such as `standard-v3-t4`.
   *
   * @default 0
   */
  readonly gpus?: number;
  /**
   * Id of the image of the boot disk.
   *
   * @default - that of the masters
   */
  readonly imageID?: string;
  /**
   * The cloud's processor platform.
   *
   * @default 'standard-v3'
   */
  readonly platformID?: string;
  /**
   * Cheaper machines, which the cloud can stop at any time, and always stops after a day.
   *
   * @default false
   */
  readonly preemptible?: boolean;
  /**
   * Type of the boot disk. Set it, because the documentation and the schemas disagree about the default.
   *
   * @default 'network-hdd'
   */
  readonly diskType?: YandexDisk;
  /**
   * Size of the boot disk, in GB. A multiple of 93 for `network-ssd-nonreplicated` and `network-ssd-io-m3`.
   *
   * @default 50
   */
  readonly diskSizeGB?: number;
  /**
   * Size of the etcd disk, in GB. Since 1.78. The class of the masters requires it, and other classes must not have it.
   *
   * @default - none
   */
  readonly etcdDiskSizeGB?: number;
  /**
   * Give each machine a public address.
   *
   * @default false
   */
  readonly assignPublicIPAddress?: boolean;
  /**
   * ID of the subnet for the machine's main interface.
   *
   * @default - the cluster's subnet of the zone
   */
  readonly mainSubnet?: string;
  /**
   * Ids of subnets for additional interfaces.
   *
   * @default - none
   */
  readonly additionalSubnets?: readonly string[];
  /**
   * Additional labels of the machines in the cloud.
   *
   * @default - none
   */
  readonly additionalLabels?: Readonly<Record<string, string>>;
  /**
   * How network traffic is handled.
   *
   * @default 'Standard'
   */
  readonly networkType?: YandexNetworkType;
}

export const YANDEX_INSTANCE_CLASS_SPEC = object<YandexInstanceClassSpec>({
  cores: required(integer({ min: 1 })),
  memory: required(integer({ min: 1, unit: 'MB' })),
  coreFraction: optional(oneOf<YandexCoreFraction>([5, 20, 50, 100]), { platformDefault: '100' }),
  gpus: optional(integer({ min: 0 }), { platformDefault: '0' }),
  imageID: optional(text({ minLength: 1 })),
  platformID: optional(text({ minLength: 1 }), { platformDefault: 'standard-v3' }),
  preemptible: optional(flag(), { platformDefault: 'false' }),
  diskType: optional(oneOf<YandexDisk>(YANDEX_DISKS), { platformDefault: 'network-hdd' }),
  diskSizeGB: optional(integer({ min: 1, unit: 'GB' }), { platformDefault: '50' }),
  etcdDiskSizeGB: optional(integer({ min: 1, unit: 'GB' }), { since: '1.78', change: 'unknown' }),
  assignPublicIPAddress: optional(flag(), { platformDefault: 'false' }),
  mainSubnet: optional(text({ minLength: 1 })),
  additionalSubnets: optional(list(text({ minLength: 1 }))),
  additionalLabels: optional(map(text())),
  networkType: optional(oneOf<YandexNetworkType>(['Standard', 'SoftwareAccelerated']), {
    platformDefault: 'Standard',
    change: 'new machines only',
  }),
});

export const YANDEX_INSTANCE_CLASS: PlatformKind = {
  kind: 'YandexInstanceClass',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: { spec: required(YANDEX_INSTANCE_CLASS_SPEC, { change: 'replaces nodes' }) },
  name: OBJECT_NAME,
};
