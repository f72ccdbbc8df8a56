import type { YandexCoreFraction, YandexPlatform } from './facts/platforms';
import type { YandexZone } from './facts/zones';
import type { MachineDisk, YandexSavings } from './machine-props';
import { BOOT_DISK_SIZE, DISK_TYPE, PLATFORM } from './machine-props';
import { etcdDiskSizeOf } from './master-instance';
import type { PlannedMachine } from './planned-machines';
import { publicAddressOf } from './planned-machines';
import type { YandexCloudProps, YandexMachines } from './yandex-cloud-props';

/** The settings of a machine in Yandex Cloud. */
export interface YandexMachineSettings {
  /** The name of its host. */
  readonly host: string;
  /** The role of its host. */
  readonly role: 'master' | 'worker';
  /** Its zone. */
  readonly zone: YandexZone;
  /** Its private address. */
  readonly address: string;
  /** The processor platform. */
  readonly platform: YandexPlatform;
  /** Number of cores. */
  readonly cores: number;
  /** The guaranteed share of each core, in percent. */
  readonly coreFraction: YandexCoreFraction;
  /** Memory in GB. */
  readonly memory: number;
  /** Whether the cloud may stop it. */
  readonly preemptible: boolean;
  /** The type of its disks. */
  readonly diskType: MachineDisk;
  /** Size of the boot disk, in GB. */
  readonly bootDiskSize: number;
  /** Size of the etcd disk, in GB; undefined for a worker. */
  readonly etcdDiskSize: number | undefined;
  /** Whether it has a public address. */
  readonly hasPublicAddress: boolean;
  /** The ID of its service account; undefined if it has none. */
  readonly serviceAccountId: string | undefined;
}

/** The settings of `YandexCloud`. They do not include overrides of Terraform resources. */
export interface YandexCloudSettings {
  /** The ID of the folder. */
  readonly folderId: string;
  /** The operating system, for example `Debian 13`. */
  readonly os: string;
  /** The networks from which clients reach the API. */
  readonly apiClients: readonly string[];
  /** The networks from which the machines can be reached with SSH. */
  readonly sshClients: readonly string[];
  /** Whether the API has a load balancer with a public address. */
  readonly publicApi: boolean;
  /** Whether new machines get the cloud's serial console. */
  readonly serialConsole: boolean;
  /** Whether the program sets a `backend` for the Terraform state. */
  readonly hasBackend: boolean;
  /** The labels of the cloud resources. */
  readonly labels: Readonly<Record<string, string>>;
  /** The machines, masters first. */
  readonly machines: readonly YandexMachineSettings[];
}

export function yandexCloudSettings(props: YandexCloudProps, machines: readonly PlannedMachine[]): YandexCloudSettings {
  const { folderId, apiClients, sshClients = [], publicApi = false, serialConsole = false, labels = {} } = props;
  return {
    ...{ folderId, os: props.os.toString(), apiClients, sshClients, publicApi, serialConsole, labels },
    hasBackend: props.backend !== undefined,
    machines: machines.map((machine) => machineSettings(props, machine)),
  };
}

function machineSettings(props: YandexCloudProps, { host, subnet, address }: PlannedMachine): YandexMachineSettings {
  const isMaster = host.role === 'master';
  const own: YandexMachines & YandexSavings = isMaster ? props.masters : props.workers!;
  return {
    host: host.name,
    role: isMaster ? 'master' : 'worker',
    zone: subnet.zone,
    address,
    platform: own.platform ?? PLATFORM,
    cores: own.cores,
    coreFraction: own.coreFraction ?? 100,
    memory: own.memory,
    preemptible: own.preemptible ?? false,
    diskType: own.diskType ?? DISK_TYPE,
    bootDiskSize: own.bootDiskSize ?? BOOT_DISK_SIZE,
    etcdDiskSize: isMaster ? etcdDiskSizeOf(props.masters) : undefined,
    hasPublicAddress: publicAddressOf(own, host.name) !== undefined,
    serviceAccountId: own.serviceAccountId,
  };
}
