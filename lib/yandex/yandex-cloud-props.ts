import type { Construct } from 'constructs';

import { LABEL_PATTERN } from '../core/schema/patterns';
import type { FieldsOf } from '../core/schema/schema';
import {
  either,
  exactlyOneOf,
  flag,
  instance,
  integer,
  list,
  map,
  object,
  oneOf,
  optional,
  required,
  text,
} from '../core/schema/schema';
import { NETWORK_FORM } from '../core/values/ip';
import type { IMachinePart } from '../machine/config/machine';
import type { MachineOs } from '../machine/config/machine-os';
import { MACHINE_OS, PART } from '../machine/config/prop-schemas';
import type { NodeOptions } from '../topology/host';
import { NODE_OPTIONS } from '../topology/node-options';
import { LABELS } from './bindings/terms';
import type { YandexPlatform } from './facts/platforms';
import { YANDEX_PLATFORMS } from './facts/platforms';
import type { YandexQuotas } from './facts/quotas';
import type { YandexZone } from './facts/zones';
import { YANDEX_ZONES } from './facts/zones';
import type { MachineDisk, YandexSavings } from './machine-props';
import { CLOUD_ID, MACHINE_FIELDS, SAVINGS_FIELDS } from './machine-props';
import { RULE } from './network/cluster-security-group';
import { RESERVED_ADDRESS } from './network/reserved-address';
import type { SecurityRule } from './network/security-rule';
import type { YandexWorkersBalancer } from './network/workers-balancer';
import { WORKERS_BALANCER } from './network/workers-balancer';
import type { IYandexNetwork } from './network/yandex-network';

/** Machines with the same role. */
export interface YandexMachines extends NodeOptions {
  /** Number of cores per machine. A change stops the machine. */
  readonly cores: number;
  /** Memory per machine, in GB. A change stops the machine. */
  readonly memory: number;
  /**
   * The processor platform. A change stops the machine.
   *
   * @default 'standard-v3'
   */
  readonly platform?: YandexPlatform;
  /**
   * Size of the boot disk, in GB. A change affects only new machines.
   *
   * @default 50
   */
  readonly bootDiskSize?: number;
  /**
   * Type of all disks.
   *
   * @default 'network-ssd'
   */
  readonly diskType?: MachineDisk;
  /**
   * Additional parts of their machine configs, after the parts of all machines.
   *
   * @default - none
   */
  readonly parts?: readonly IMachinePart[];
  /**
   * Public addresses: reserved ones (or tokens for them), in the order of the hosts, or `true` for addresses that the
   * cloud chooses at each start. The security groups still decide who can connect.
   *
   * @default false
   */
  readonly publicAddresses?: boolean | readonly string[];
  /**
   * Additional rules of their security group for inbound traffic, for example for NodePorts.
   *
   * @default - none
   */
  readonly allow?: readonly SecurityRule[];
  /**
   * ID of the service account whose tokens programs on the machines can get, Pods included.
   *
   * @default - none
   */
  readonly serviceAccountId?: string;
  /**
   * Labels of the Kubernetes nodes.
   *
   * @default - none
   */
  readonly nodeLabels?: Readonly<Record<string, string>>;
}

/** The masters: as many as `replicas` of the cluster. */
export interface YandexMasters extends YandexMachines {
  /**
   * Size of the etcd disk, in GB. It can be enlarged while its machine runs.
   *
   * @default - 32; 93 for disk types with sizes in steps of 93 GB
   */
  readonly etcdDiskSize?: number;
}

/** The workers. */
export interface YandexWorkers extends YandexMachines, YandexSavings {
  /**
   * Number of workers. If it is lowered, the last ones are removed: the runbook `remove-nodes` takes them out of the
   * cluster, and the next apply destroys their machines.
   */
  readonly count: number;
  /**
   * A load balancer with a public address in front of the workers.
   *
   * @default - none
   */
  readonly balancer?: YandexWorkersBalancer;
}

/** The network that is created for a cluster. */
export interface YandexClusterNetwork {
  /** The private network to split among the zones, from /14 to /26. */
  readonly cidr: string;
  /**
   * Address ranges for individual zones, instead of their quarters: see `YandexNetwork`.
   *
   * @default - none
   */
  readonly ranges?: Readonly<Record<string, string>>;
  /**
   * Whether machines reach the Internet, through a NAT gateway.
   *
   * @default true
   */
  readonly natGateway?: boolean;
}

/** Props of `YandexCloud`. */
export interface YandexCloudProps {
  /** ID of the folder for all resources. */
  readonly folderId: string;
  /** The operating system of the image. */
  readonly os: MachineOs;
  /**
   * ID of the boot image. A newer image does not affect existing machines: see `replacing`.
   *
   * @default - `imageFamily` is required
   */
  readonly imageId?: string;
  /**
   * A family of the cloud's public images, for example `debian-13`. A new machine gets its newest image.
   *
   * @default - `imageId` is required
   */
  readonly imageFamily?: string;
  /** The network: a new one, or an existing one (`YandexNetwork.fromIds`). */
  readonly network: YandexClusterNetwork | IYandexNetwork;
  /**
   * A prefix for the names of new machines in the cloud's DNS, which must be unique in a network: `prod` gives
   * `prod-master-0`. Hosts and Nodes are still called `master-0`, and existing machines keep their names. An empty
   * string is no prefix.
   *
   * @default - the cluster's name; a cluster in the lock keeps the prefix that it has, or has none
   */
  readonly hostnamePrefix?: string;
  /**
   * Shifts the private addresses, for clusters that share subnets. With 100, masters start at index 110 of their
   * subnets instead of 10, and workers at 120 instead of 20. It cannot change in a running cluster (KV8511).
   *
   * @default 0
   */
  readonly addressOffset?: number;
  /** The masters. */
  readonly masters: YandexMasters;
  /**
   * The workers.
   *
   * @default - none
   */
  readonly workers?: YandexWorkers;
  /**
   * The zones over which machines are distributed. The order does not matter. With a lock, a machine keeps its zone as
   * long as that zone is in the list. If its zone leaves the list, the runbook `move-hosts` moves it.
   *
   * @default - ru-central1-a, -d and -e, or those of an existing network. A cluster in the lock keeps its zones, and its
   * new machines go to -e instead of -b, which accepts none
   */
  readonly zones?: readonly YandexZone[];
  /** Networks from which clients reach the API, for example `10.0.0.0/8`. */
  readonly apiClients: readonly string[];
  /**
   * Networks from which the machines can be reached with SSH. The runbooks need it, and so does the installer of Debian
   * and Ubuntu.
   *
   * @default - none; a new cluster that needs SSH is then rejected with KV7125
   */
  readonly sshClients?: readonly string[];
  /**
   * Whether to create a load balancer with a public address in front of the API servers. In public DNS, the name of the
   * endpoint must resolve to this address.
   *
   * @default false
   */
  readonly publicApi?: boolean;
  /**
   * A reserved address for that load balancer, or a token for one. It requires `publicApi`.
   *
   * @default - the cloud chooses one
   */
  readonly publicApiAddress?: string;
  /**
   * UDP ports with which the Pod network forwards packets between machines: 8472 for Cilium and Flannel, 4789 for
   * Calico with VXLAN.
   *
   * @default - 8472
   */
  readonly podNetworkPorts?: readonly number[];
  /**
   * The quotas that are available to the cluster. If it needs more, the synth warns (KV7121).
   *
   * @default - those of a new cloud; a running cluster is checked only when it grows
   */
  readonly quotas?: YandexQuotas;
  /**
   * Additional parts for the machine configs of all machines.
   *
   * @default - none
   */
  readonly parts?: readonly IMachinePart[];
  /**
   * Whether the cloud's serial console is enabled, which its security standard advises against. A change affects only
   * new machines.
   *
   * @default false
   */
  readonly serialConsole?: boolean;
  /**
   * Creates the backend for the state of each stack: `(stack) => new S3Backend(stack, { ... })`. With Ignition, the state
   * contains the machine configs, with the secrets of the cluster. A new cluster's state in Object Storage gets
   * `use_lockfile`, which needs Terraform 1.10 or later. To choose, call `addOverride('use_lockfile', ...)` on the backend.
   *
   * @default - files next to the program. With Ignition, that is an error that you can acknowledge
   */
  readonly backend?: (stack: Construct) => void;
  /**
   * Name of a single machine that the next apply rebuilds, for example `master-1`, if its image, boot disk or zone
   * has changed. Remove the option afterwards.
   *
   * @default - none
   */
  readonly replacing?: string;
  /**
   * A master that has left the cluster, one at a time, for example `['master-4']`. Its machine is destroyed; its etcd
   * disk stays in the cloud.
   *
   * @default - none
   */
  readonly retired?: readonly string[];
  /**
   * Labels of the cloud resources that the cluster creates: machines, etcd disks, the network, security groups and load
   * balancers. Terraform cannot label boot disks. For the labels of Kubernetes nodes, see `nodeLabels`.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

const QUOTA = optional(integer({ min: 0 }));
const HOST = text(LABEL_PATTERN);

const MACHINES: FieldsOf<YandexMachines> = {
  cores: MACHINE_FIELDS.cores,
  memory: MACHINE_FIELDS.memory,
  platform: optional(oneOf<YandexPlatform>(YANDEX_PLATFORMS)),
  bootDiskSize: MACHINE_FIELDS.bootDiskSize,
  diskType: MACHINE_FIELDS.diskType,
  parts: optional(list(PART)),
  publicAddresses: optional(either(flag(), list(RESERVED_ADDRESS, { unique: true }))),
  allow: optional(list(RULE)),
  serviceAccountId: MACHINE_FIELDS.serviceAccountId,
  nodeLabels: optional(map(text())),
  ...NODE_OPTIONS,
};

/** Whether the network is an existing one. */
export function isExisting(network: YandexCloudProps['network']): network is IYandexNetwork {
  return 'networkId' in network;
}

const isNetwork = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && ('cidr' in value || 'networkId' in value);

export const YANDEX_CLOUD = object<YandexCloudProps>(
  {
    folderId: required(CLOUD_ID),
    os: required(MACHINE_OS),
    imageId: optional(CLOUD_ID),
    imageFamily: optional(text(LABEL_PATTERN)),
    network: required(instance("{ cidr: '10.10.0.0/16' }, or YandexNetwork.fromIds({ ... })", isNetwork)),
    hostnamePrefix: optional(
      text({
        pattern: /^(?:[a-z](?:[-a-z0-9]{0,48}[a-z0-9])?)?$/,
        form: 'up to 50 lower-case letters, digits and inner hyphens, starting with a letter; or nothing',
      }),
    ),
    addressOffset: optional(integer({ min: 0, max: 65000 })),
    masters: required(object<YandexMasters>({ ...MACHINES, etcdDiskSize: optional(integer({ min: 1, unit: 'GB' })) })),
    workers: optional(
      object<YandexWorkers>({
        ...MACHINES,
        ...SAVINGS_FIELDS,
        balancer: optional(WORKERS_BALANCER),
        count: required(integer({ min: 0, max: 200 })),
      }),
    ),
    zones: optional(list(oneOf<YandexZone>(YANDEX_ZONES), { minItems: 1, unique: true })),
    apiClients: required(list(text(NETWORK_FORM))),
    sshClients: optional(list(text(NETWORK_FORM))),
    publicApi: optional(flag()),
    publicApiAddress: optional(RESERVED_ADDRESS),
    podNetworkPorts: optional(list(integer({ min: 1, max: 65535 }), { minItems: 1, unique: true })),
    quotas: optional(
      object<YandexQuotas>({
        machines: QUOTA,
        cores: QUOTA,
        memory: QUOTA,
        disks: QUOTA,
        ssd: QUOTA,
        nonreplicatedSsd: QUOTA,
        highFrequencyCores: QUOTA,
        publicAddresses: QUOTA,
      }),
    ),
    parts: optional(list(PART)),
    serialConsole: MACHINE_FIELDS.serialConsole,
    backend: optional(instance('a function that makes the backend of a stack', (value) => typeof value === 'function')),
    replacing: optional(HOST),
    retired: optional(list(HOST, { maxItems: 1 })),
    labels: optional(LABELS),
  },
  [exactlyOneOf('imageId', 'imageFamily')],
);
