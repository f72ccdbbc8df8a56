import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { LABEL_PATTERN } from '../core/schema/patterns';
import type { FieldsOf, Schema } from '../core/schema/schema';
import { flag, instance, integer, list, map, oneOf, optional, required, text } from '../core/schema/schema';
import { PLATFORM_LIMITS } from '../machine/config/platform';
import { validatePlatform } from './bindings/compute/compute-instance-rules';
import { HOST_NAME } from './bindings/terms';
import { CLOUD, RESOURCE } from './codes';
import { DISK_SIZES, DISK_STEP, hasSteps } from './facts/disks';
import type { YandexCoreFraction, YandexPlatform } from './facts/platforms';
import { sizeProblem, YANDEX_PLATFORMS } from './facts/platforms';
import type { YandexSubnet } from './network/yandex-subnet';
import { SUBNET } from './network/yandex-subnet';

/** A disk type that is fast enough for cluster machines. */
export type MachineDisk = 'network-ssd' | 'network-ssd-nonreplicated' | 'network-ssd-io-m3';

/** Props that masters and workers share. */
export interface YandexMachineProps {
  /** Name of the cluster. The machine and its disks are called `CLUSTER-HOST`, which must be unique in the folder. */
  readonly cluster: string;
  /** Host name. It also determines the address of the machine in the state: `yandex_compute_instance.master_0`. */
  readonly host: string;
  /**
   * The name in the cloud's DNS, which must be unique in the network. An existing machine keeps its name.
   *
   * @default - `host`
   */
  readonly hostname?: string;
  /** Subnet, which determines the zone: `network.subnet('ru-central1-a')`. */
  readonly subnet: YandexSubnet;
  /** Address: `subnet.address(10)`. It stays the same when the machine is replaced. */
  readonly address: string;
  /** ID of the boot image. A newer image does not affect an existing machine: see `replacing`. */
  readonly imageId: string;
  /** Number of cores. A change stops the machine. */
  readonly cores: number;
  /** Memory, in GB. A change stops the machine. */
  readonly memory: number;
  /**
   * The processor platform. A change stops the machine.
   *
   * @default 'standard-v3'
   */
  readonly platform?: YandexPlatform;
  /**
   * Size of the boot disk, in GB. A change does not affect an existing machine.
   *
   * @default 50
   */
  readonly bootDiskSize?: number;
  /**
   * Type of all new disks of the machine.
   *
   * @default 'network-ssd'
   */
  readonly diskType?: MachineDisk;
  /**
   * IDs of the security groups: `groups.masters.id`.
   *
   * @default - the default group of the network
   */
  readonly securityGroupIds?: readonly string[];
  /**
   * ID of the placement group. A group that spreads its machines is limited to five.
   *
   * @default - none: two machines may share a physical server
   */
  readonly placementGroupId?: string;
  /**
   * The config for the first boot: Ignition or cloud-init, depending on the image. It is written next to the stack,
   * readable only by its owner. A change does not affect an existing machine: see `replacing`. Cannot be combined with
   * `userDataFile`.
   *
   * @default - none
   */
  readonly userData?: string;
  /**
   * Path of a file with such a config in the folder of the stack, which you write yourself. Cannot be combined with
   * `userData`.
   *
   * @default - none
   */
  readonly userDataFile?: string;
  /**
   * The public address: a reserved one, or `auto` for one that the cloud chooses at each start of the machine.
   *
   * @default - none
   */
  readonly publicAddress?: string;
  /**
   * ID of the service account whose tokens programs on the machine can get.
   *
   * @default - none: the metadata service issues no tokens
   */
  readonly serviceAccountId?: string;
  /**
   * Whether the cloud's serial console is enabled. A change does not affect an existing machine.
   *
   * @default false
   */
  readonly serialConsole?: boolean;
  /**
   * Labels in the cloud.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Whether the next apply rebuilds the machine, with its current image and user data. Remove the option afterwards:
   * the plan is then empty.
   *
   * @default false: nothing destroys the machine
   */
  readonly replacing?: boolean;
  /**
   * Whether an existing machine stays where it is, even if `subnet` and `address` point elsewhere. It moves there only
   * when it is recreated.
   *
   * @default false: a plan for another zone is rejected, because it would destroy the machine
   */
  readonly keepsPlace?: boolean;
}

/** Cheaper machines, for workers only: etcd tolerates neither shared cores nor being stopped at any time. */
export interface YandexSavings {
  /**
   * The guaranteed share of each core, in percent. A change stops the machine.
   *
   * @default 100
   */
  readonly coreFraction?: YandexCoreFraction;
  /**
   * Whether the cloud may stop the machine at any time. It always does after 24 hours, and nothing starts it again. A
   * change stops the machine. To turn it off, set `false` explicitly: Terraform keeps the old value if it is omitted.
   *
   * @default false
   */
  readonly preemptible?: boolean;
}

export const SAVINGS_FIELDS: FieldsOf<YandexSavings> = {
  coreFraction: optional(oneOf<YandexCoreFraction>([5, 20, 50, 100])),
  preemptible: optional(flag()),
};

/** Used instead of a public address to let the cloud choose one. */
export const ANY_ADDRESS = 'auto';

const GIVEN = text({ minLength: 1 });
/** A Yandex Cloud ID, or a token that Terraform resolves. */
export const CLOUD_ID: Schema<string> = text({
  pattern: /^(?:[A-Za-z0-9][-\w]{0,49}|\$\{TfToken\[[^\]]+\]\})$/,
  form: 'an id: up to 50 letters, digits, hyphens and underscores',
});

// Errors never show the value, because it may contain secrets.
const USER_DATA: Schema<string> = instance(
  'a string without values that only Terraform knows',
  (value) => typeof value === 'string' && value !== '' && !value.includes('${TfToken['),
);

/** The schema of the props that masters and workers have in common. */
export const MACHINE_FIELDS: FieldsOf<YandexMachineProps> = {
  cluster: required(text({ pattern: /^[a-z][-a-z0-9]*$/, form: 'lower-case letters, digits and hyphens' })),
  host: required(
    text({ pattern: /^[a-z](?:[-a-z0-9]*[a-z0-9])?$/, form: `${LABEL_PATTERN.form}; the first is a letter` }),
  ),
  hostname: optional(HOST_NAME),
  subnet: required(SUBNET),
  address: required(GIVEN),
  imageId: required(CLOUD_ID),
  cores: required(integer({ min: 2 })),
  memory: required(integer({ min: 1, unit: 'GB' })),
  platform: optional(oneOf<YandexPlatform>(YANDEX_PLATFORMS)),
  bootDiskSize: optional(integer({ min: 10, unit: 'GB' })),
  diskType: optional(oneOf<MachineDisk>(['network-ssd', 'network-ssd-nonreplicated', 'network-ssd-io-m3'])),
  securityGroupIds: optional(list(CLOUD_ID, { minItems: 1, maxItems: 5 })),
  placementGroupId: optional(CLOUD_ID),
  userData: optional(USER_DATA),
  userDataFile: optional(
    text({ pattern: /^[A-Za-z0-9_-][A-Za-z0-9._-]*$/, form: 'the name of a file: letters, digits and . _ -' }),
  ),
  publicAddress: optional(GIVEN),
  serviceAccountId: optional(CLOUD_ID),
  serialConsole: optional(flag()),
  labels: optional(map(text())),
  replacing: optional(flag()),
  keepsPlace: optional(flag()),
};

/** Runs the checks of a machine that involve more than one prop. */
export function validateMachine(props: YandexMachineProps & YandexSavings): readonly Diagnostic[] {
  const { cluster, host, subnet, address, platform = PLATFORM } = props;
  const name = `${cluster}-${host}`;
  const size = sizeProblem(platform, props);
  const isInMegabytes = size?.property === 'memory' && props.memory > 1024 && props.memory % 1024 === 0;
  return [
    ...(name.length + ETCD.length > 63
      ? [problem(CLOUD.machineName, 'host', 'the name is too long', { given: name, allowed: 'at most 58 characters' })]
      : []),
    ...(subnet.hasFree(address)
      ? []
      : [
          problem(CLOUD.hostAddress, 'address', 'the subnet does not have this address', {
            given: address,
            allowed: rangeOf(subnet),
          }),
        ]),
    ...(size === undefined
      ? []
      : [
          problem(RESOURCE.size, size.property, 'the cloud does not offer this machine', {
            given: size.given,
            allowed: size.allowed,
            ...(isInMegabytes && { fix: `memory is in GB here, not in MB: write ${props.memory / 1024}` }),
          }),
        ]),
    ...validatePlatform(platform, subnet.zone, 'platform'),
    ...validateStep(props.diskType, props.bootDiskSize ?? BOOT_DISK_SIZE, 'bootDiskSize'),
    ...validateUserData(props.userData),
  ];
}

/** The default boot disk size, in GB. */
export const BOOT_DISK_SIZE = 50;

/** The default platform. */
export const PLATFORM: YandexPlatform = 'standard-v3';

/** The default type of all disks. */
export const DISK_TYPE: MachineDisk = 'network-ssd';

/** The suffix of the etcd disk's name. */
export const ETCD = '-etcd';

/** Reports a disk whose size must be a multiple of 93 GB and is not. */
export function validateStep(type: MachineDisk | undefined, size: number, property: string): readonly Diagnostic[] {
  if (!hasSteps(type) || size % DISK_STEP === 0) return [];
  const { message, allowed } = DISK_SIZES;
  return [problem(RESOURCE.diskStep, property, message, { given: `${size} GB`, allowed })];
}

function rangeOf({ cidr }: YandexSubnet): string {
  return `an address of ${cidr.toString()}, but not its first two and its last`;
}

/** Reports a string that the cloud does not accept as a machine's user data. */
export function validateUserData(text: string | undefined): readonly Diagnostic[] {
  const { bytes: most } = PLATFORM_LIMITS.yandex;
  const bytes = Buffer.byteLength(text ?? '');
  if (bytes <= most) return [];
  const details = { given: `${bytes} bytes`, allowed: `at most ${most}` };
  return [problem(CLOUD.userData, 'userData', 'the user data is too large', details)];
}

/** Props of `MasterInstance`. */
export interface MasterInstanceProps extends YandexMachineProps {
  /**
   * Size of the etcd disk, in GB. It can be enlarged while its machine runs. A smaller size is rejected, because it
   * would mean a new, empty disk.
   *
   * @default - 32; 93 for disk types with sizes in steps of 93 GB
   */
  readonly etcdDiskSize?: number;
  /**
   * Whether `replacing` also recreates the etcd disk if it cannot be kept: for another zone, another disk type or a
   * smaller size. Its data is lost.
   *
   * @default false: no apply destroys the disk
   */
  readonly replacingDisk?: boolean;
}
