import type { FieldChange, FieldsOf } from '../../../core/schema/schema';
import { integer, list, map, object, oneOf, optional, required, text } from '../../../core/schema/schema';
import { IPV4_FORM } from '../../../core/values/ip';
import type { YandexCoreFraction } from '../../../yandex/facts/platforms';
import type { YandexZone } from '../../../yandex/facts/zones';
import { YANDEX_ZONES } from '../../../yandex/facts/zones';
import type { YandexNetworkType } from '../yandex-instance-class';

/** A disk type for machines that dhctl creates. */
export type YandexDiskType = 'network-ssd' | 'network-ssd-io-m3' | 'network-ssd-nonreplicated';

/** Size, image and disks of a machine that dhctl creates. */
export interface YandexMachineClass {
  /** Number of cores. dhctl rejects fewer than 4 for a master (from 1.77 with the bundle Minimal: 2). */
  readonly cores: number;
  /** Memory, in MB. dhctl rejects less than 7680 for a master (from 1.77 with the bundle Minimal: 3584). */
  readonly memory: number;
  /** Id of the image of the boot disk. */
  readonly imageID: string;
  /**
   * The cloud's processor platform.
   *
   * @default 'standard-v2'
   */
  readonly platform?: string;
  /**
   * Size of the boot disk, in GB. A multiple of 93 for `network-ssd-nonreplicated` and `network-ssd-io-m3`.
   *
   * @default 50
   */
  readonly diskSizeGB?: number;
  /**
   * Type of the disks, including the etcd disk.
   *
   * @default 'network-ssd'
   */
  readonly diskType?: YandexDiskType;
  /**
   * A public address for each machine, in the order of the machines: a reserved IPv4 address, or `Auto`. The list must
   * have one entry per machine.
   *
   * @default - no public addresses
   */
  readonly externalIPAddresses?: readonly string[];
  /**
   * Deprecated: id of a subnet for a second interface.
   *
   * @default - none
   */
  readonly externalSubnetID?: string;
  /**
   * Ids of subnets for a second interface, one per zone in alphabetical order.
   *
   * @default - none
   */
  readonly externalSubnetIDs?: readonly string[];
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

/** Size, image and disks of a master. */
export interface YandexMasterInstanceClass extends YandexMachineClass {
  /**
   * Size of the etcd disk, in GB. A multiple of 93 for `network-ssd-nonreplicated` and `network-ssd-io-m3`. After a
   * change, enlarge the disk by hand.
   *
   * @default 10
   */
  readonly etcdDiskSizeGb?: number;
}

/** Size, image and disks of a node of an additional group. */
export interface YandexPermanentInstanceClass extends YandexMachineClass {
  /**
   * Guaranteed share of each core, in percent.
   *
   * @default 100
   */
  readonly coreFraction?: YandexCoreFraction;
}

export const YANDEX_ZONE = oneOf<YandexZone>(YANDEX_ZONES, {
  'ru-central1-e': { since: '1.77' },
  // Newer than the schemas of 1.77.
  'ru-central1-f': { since: '1.78' },
});

const ID = text({ minLength: 1 });

const GIGABYTES = integer({ min: 1, unit: 'GB' });

/**
 * The effects come from Deckhouse's Terraform modules `master-node` and `static-node`: `allow_stopping_for_update`, and
 * `ignore_changes` for the metadata and the etcd disk.
 */
const fieldsOf = (replaces: FieldChange): FieldsOf<Pick<YandexMasterInstanceClass, keyof YandexMachineClass>> => ({
  cores: required(integer({ min: 1 }), { change: 'stops' }),
  memory: required(integer({ min: 1, unit: 'MB' }), { change: 'stops' }),
  imageID: required(ID, { change: replaces }),
  platform: optional(ID, { platformDefault: 'standard-v2', change: 'stops' }),
  diskSizeGB: optional(GIGABYTES, { platformDefault: '50', change: replaces }),
  diskType: optional(oneOf<YandexDiskType>(['network-ssd', 'network-ssd-io-m3', 'network-ssd-nonreplicated']), {
    platformDefault: 'network-ssd',
    change: replaces,
  }),
  // Deckhouse's own pattern is not anchored: it accepts `1.2.3.4junk` and `fooAuto`.
  externalIPAddresses: optional(
    list(text({ pattern: new RegExp(`^Auto$|${IPV4_FORM.pattern?.source ?? ''}`), form: 'an IPv4 address, or Auto' })),
    { change: 'changes public addresses' },
  ),
  externalSubnetID: optional(ID, { change: 'stops' }),
  externalSubnetIDs: optional(list(ID), { change: 'stops' }),
  additionalLabels: optional(map(text()), { change: 'in place' }),
  networkType: optional(oneOf<YandexNetworkType>(['Standard', 'SoftwareAccelerated']), {
    platformDefault: 'Standard',
    change: 'stops',
  }),
});

/** The schema of a master's size, image and disks. */
export const YANDEX_MASTER_INSTANCE_CLASS = object<YandexMasterInstanceClass>({
  ...fieldsOf('replaces masters'),
  etcdDiskSizeGb: optional(GIGABYTES, { platformDefault: '10', change: 'by hand' }),
});

/** The schema of the size, image and disks of a node in an additional group. */
export const YANDEX_PERMANENT_INSTANCE_CLASS = object<YandexPermanentInstanceClass>({
  ...fieldsOf('replaces nodes'),
  coreFraction: optional(oneOf<YandexCoreFraction>([5, 20, 50, 100]), { platformDefault: '100', change: 'stops' }),
});
