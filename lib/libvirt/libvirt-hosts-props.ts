import { LABEL_PATTERN, PLAIN_PATH_PATTERN } from '../core/schema/patterns';
import { exactlyOneOf, flag, integer, list, map, object, oneOf, optional, required, text } from '../core/schema/schema';
import { IP_FORM } from '../core/values/host';
import { IPV4_FORM, NETWORK_FORM } from '../core/values/ip';
import type { IMachinePart } from '../machine/config/machine';
import type { MachineOs } from '../machine/config/machine-os';
import { MACHINE_OS, PART } from '../machine/config/prop-schemas';
import { INTERFACE_PATTERN, MAC_PATTERN } from '../machine/entries/patterns';
import type { NodeOptions } from '../topology/host';
import { NODE_OPTIONS } from '../topology/node-options';

/** An operating system image in the qcow2 format, plain or compressed with xz, gzip or bzip2. */
export interface LibvirtImage {
  /**
   * Its path on the machine that runs `apply.sh`, absolute or relative to the working folder.
   *
   * @default - it is downloaded from `url`
   */
  readonly file?: string;
  /**
   * Its HTTP or HTTPS URL. `apply.sh` downloads it once, to `~/.cache/kvorum/images`.
   *
   * @default - it is read from `file`
   */
  readonly url?: string;
  /**
   * The SHA-256 digest of that file, as `sha256sum` prints it.
   *
   * @default - it is read from `checksumsUrl`
   */
  readonly sha256?: string;
  /**
   * The HTTP or HTTPS URL of the publisher's `SHA256SUMS` or `SHA512SUMS`, which lists the image under its file name.
   * `apply.sh` reads it whenever it creates a machine, so an image such as `latest` may change.
   *
   * @default - `sha256` is required
   */
  readonly checksumsUrl?: string;
}

/** A server that runs libvirt 6.5 or later on x86-64. */
export interface Hypervisor {
  /** Its name, which is the `zone` of its hosts. */
  readonly name: string;
  /** The URI for `virsh --connect`: `qemu+ssh://root@10.150.0.3/system`, or `qemu:///system` for the local one. */
  readonly uri: string;
  /**
   * Its own IPv4 address on the bridge.
   *
   * @default - the address in `uri` if that is in `subnet`, otherwise none
   */
  readonly address?: string;
  /**
   * Its network interface in `subnet`, for example `eno1`, from which `prepare-hypervisor.sh` can make the bridge.
   *
   * @default - the bridge exists
   */
  readonly uplink?: string;
  /**
   * Whether the bridge is a private network behind NAT, in which the hypervisor has the address `gateway`. For a trial
   * on a single machine, such as a laptop.
   *
   * @default false
   */
  readonly nat?: boolean;
  /**
   * - `active`: it runs hosts.
   * - `leaving`: its hosts move to the other hypervisors, with their disks.
   * - `lost`: it is not contacted, and its hosts get new machines on the other hypervisors.
   *
   * @default 'active'
   */
  readonly state?: 'active' | 'leaving' | 'lost';
}

/** The settings of nodes. */
export interface LibvirtNodeOptions extends NodeOptions {
  /**
   * Labels of the node.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

/** The machines of all masters, or of all workers. */
export interface LibvirtMachines extends LibvirtNodeOptions {
  /**
   * One IPv4 address in `subnet` for each host. Hosts are numbered in this order: `master01`, `worker01`. An address
   * that is in the lock keeps its name, wherever it is in the list.
   */
  readonly addresses: readonly string[];
  /** Memory in MiB. A master needs at least 2048. */
  readonly memory: number;
  /** Number of virtual CPUs. A master needs at least 2. */
  readonly cores: number;
  /**
   * Size of the system disk in GiB. It is never smaller than the image.
   *
   * @default - 20 for Debian and Ubuntu, otherwise the size of the image
   */
  readonly rootDiskSize?: number;
  /**
   * Size in GiB of the disk for images and containers.
   *
   * @default 30
   */
  readonly containerDiskSize?: number;
  /**
   * Additional empty disks: sizes in GiB, by serial number. `{ data: 100 }` is `BlockDevice.byId('virtio-data')`.
   *
   * @default - none
   */
  readonly extraDisks?: Readonly<Record<string, number>>;
  /**
   * Parts for these machines, after those of all hosts.
   *
   * @default - none
   */
  readonly parts?: readonly IMachinePart[];
}

/** The machines of the masters. */
export interface LibvirtMasters extends LibvirtMachines {
  /**
   * Size in GiB of the disk for /var/lib/etcd. Its space is allocated when it is created.
   *
   * @default 10
   */
  readonly etcdDiskSize?: number;
}

/** Settings of a single host. Its `taints` replace those of its role, and its other node options add to them. */
export interface LibvirtHostOptions extends LibvirtNodeOptions {
  /**
   * The name of its hypervisor.
   *
   * @default - the one in the lock, otherwise the first hypervisor with the fewest hosts of the same role
   */
  readonly hypervisor?: string;
  /**
   * The MAC address of its network interface.
   *
   * @default - 52:54:00 and three bytes that are derived from the name of its domain and its address
   */
  readonly mac?: string;
  /**
   * Parts for this machine, after all others.
   *
   * @default - none
   */
  readonly parts?: readonly IMachinePart[];
}

/** A libvirt storage pool that is a directory. */
export interface LibvirtPool {
  /** Its name. */
  readonly name: string;
  /** Its directory, the same on all hypervisors. They must not share it. */
  readonly path: string;
}

/** Props of `LibvirtHosts`. */
export interface LibvirtHostsProps {
  /** The operating system in the image. For Debian and Ubuntu, that is a cloud image with cloud-init. */
  readonly os: MachineOs;
  /** The image from which new machines are made. Each gets a copy of its own. */
  readonly image: LibvirtImage;
  /** The hypervisors. Masters are spread over them in this order, and so are workers. */
  readonly hypervisors: readonly Hypervisor[];
  /** The bridge on each hypervisor to which the machines are connected, for example `br0`. */
  readonly bridge: string;
  /** The network of the bridge, for example `10.150.0.0/24`. */
  readonly subnet: string;
  /** The router of that network. */
  readonly gateway: string;
  /** The name servers of the machines. */
  readonly dns: readonly string[];
  /** The masters. */
  readonly masters: LibvirtMasters;
  /**
   * The workers.
   *
   * @default - none
   */
  readonly workers?: LibvirtMachines;
  /**
   * Settings of single hosts, by name: `{ master02: { hypervisor: 'node6' } }`.
   *
   * @default - none
   */
  readonly hosts?: Readonly<Record<string, LibvirtHostOptions>>;
  /**
   * Parts for all machines, such as users and time servers. Host name, network and disks are added for you.
   *
   * @default - none
   */
  readonly parts?: readonly IMachinePart[];
  /**
   * The beginning of the names of domains and volumes: `lab` makes `lab-master01`. It cannot change later.
   *
   * @default - the name of the cluster
   */
  readonly prefix?: string;
  /**
   * The pool for the disks, and for the Ignition configs or the seeds of cloud-init. It cannot change later.
   *
   * @default { name: 'default', path: '/var/lib/libvirt/images' }
   */
  readonly pool?: LibvirtPool;
  /**
   * The type of the domains. `qemu` emulates the CPU: it needs no /dev/kvm, and is too slow for anything but tests.
   *
   * @default 'kvm'
   */
  readonly domainType?: 'kvm' | 'qemu';
  /**
   * The QEMU machine type, for example `pc-q35-7.2`.
   *
   * @default 'q35'
   */
  readonly machine?: string;
  /**
   * The CPU: `host-passthrough`, `host-model`, `maximum`, or a model such as `Skylake-Server`.
   *
   * @default - `host-passthrough`; with the domain type `qemu`, `maximum`
   */
  readonly cpu?: string;
  /**
   * The name under which Ignition looks for its config in QEMU's firmware configuration.
   *
   * @default - `opt/org.flatcar-linux/config` for Flatcar, otherwise `opt/com.coreos/config`
   */
  readonly fwCfgName?: string;
  /**
   * Whether machines start when their hypervisor boots.
   *
   * @default true
   */
  readonly autostart?: boolean;
  /**
   * A single host whose machine and disks the next `apply.sh` destroys and creates again, after asking. Remove the
   * option afterwards. `apply.sh --replace HOST` does the same without a change to the program.
   *
   * @default - none
   */
  readonly replacing?: string;
  /**
   * Hosts that have left the cluster. `apply.sh` destroys their machines, after asking. The etcd disk of a master stays
   * in the pool.
   *
   * @default - none: the machine of a host that leaves the program stays
   */
  readonly retired?: readonly string[];
}

const NAME = text(LABEL_PATTERN);
const WORD = text({ pattern: /^[A-Za-z0-9][\w.-]{0,62}$/, form: 'at most 63 letters, digits and . _ -' });
const DISK_SIZE = integer({ min: 1, max: 65536, unit: 'GiB' });
const PARTS = optional(list(PART));

// virtio cuts a serial number off after 20 bytes, and udev names partitions by appending -partN.
const SERIAL = {
  pattern: /^(?!(?:root|etcd|containers)$)(?!.*-part\d+$)[a-z][a-z0-9-]{0,19}$/,
  form: 'at most 20 lower-case letters, digits and hyphens; not root, etcd or containers, and not ending in -part1',
};

const NODE = { labels: optional(map(text())), ...NODE_OPTIONS };

const MACHINES = {
  ...NODE,
  addresses: required(list(text(IPV4_FORM))),
  memory: required(integer({ min: 512, max: 2 ** 24, unit: 'MiB' })),
  cores: required(integer({ min: 1, max: 255 })),
  rootDiskSize: optional(DISK_SIZE),
  containerDiskSize: optional(DISK_SIZE),
  extraDisks: optional(map(DISK_SIZE, SERIAL, 20)),
  parts: PARTS,
};

const URL = optional(
  text({ pattern: /^https?:\/\/[\w.:[\]-]+\/[!-~]+$/, form: 'an HTTP or HTTPS URL without a user' }),
);

const IMAGE = object<LibvirtImage>(
  {
    file: optional(text({ pattern: /^\P{Cc}+$/u, form: 'a path without control characters' })),
    url: URL,
    checksumsUrl: URL,
    sha256: optional(text({ pattern: /^[0-9a-f]{64}$/, form: '64 hexadecimal digits, as sha256sum prints them' })),
  },
  [exactlyOneOf('file', 'url'), exactlyOneOf('sha256', 'checksumsUrl')],
);

const HYPERVISOR = object<Hypervisor>({
  name: required(NAME),
  uri: required(
    text({
      pattern: /^qemu(?:\+(?:ssh|libssh2?|tls|unix))?:\/\/(?:(?:\w[\w.-]*@)?[\w[][\w.:\]-]*)?\/system(?:\?[!-~]+)?$/,
      form: 'a URI such as qemu+ssh://root@10.150.0.3/system or qemu:///system',
    }),
  ),
  address: optional(text(IPV4_FORM)),
  uplink: optional(text(INTERFACE_PATTERN)),
  nat: optional(flag()),
  state: optional(oneOf(['active', 'leaving', 'lost'])),
});

export const LIBVIRT_HOSTS = object<LibvirtHostsProps>({
  os: required(MACHINE_OS),
  image: required(IMAGE),
  hypervisors: required(list(HYPERVISOR, { minItems: 1 })),
  bridge: required(text(INTERFACE_PATTERN)),
  subnet: required(text(NETWORK_FORM)),
  gateway: required(text(IPV4_FORM)),
  dns: required(list(text(IP_FORM), { unique: true })),
  masters: required(object<LibvirtMasters>({ ...MACHINES, etcdDiskSize: optional(DISK_SIZE) })),
  workers: optional(object<LibvirtMachines>(MACHINES)),
  hosts: optional(
    map(
      object<LibvirtHostOptions>({
        ...NODE,
        hypervisor: optional(NAME),
        mac: optional(text(MAC_PATTERN)),
        parts: PARTS,
      }),
    ),
  ),
  parts: PARTS,
  prefix: optional(WORD),
  pool: optional(object<LibvirtPool>({ name: required(WORD), path: required(text(PLAIN_PATH_PATTERN)) })),
  domainType: optional(oneOf(['kvm', 'qemu'])),
  machine: optional(WORD),
  cpu: optional(WORD),
  fwCfgName: optional(
    text({ pattern: /^opt\/[\w./-]{1,51}$/, form: 'opt/ and at most 51 letters, digits and . / _ -' }),
  ),
  autostart: optional(flag()),
  replacing: optional(NAME),
  retired: optional(list(NAME, { unique: true })),
});

/** The props with their defaults. */
export type Settings = LibvirtHostsProps &
  Required<Pick<LibvirtHostsProps, 'prefix' | 'pool' | 'domainType' | 'machine' | 'cpu' | 'fwCfgName' | 'autostart'>>;

/** @param cluster The name of the cluster, in a form that can be part of a file name. */
export function withDefaults(props: LibvirtHostsProps, cluster: string): Settings {
  const {
    prefix = cluster,
    pool = { name: 'default', path: '/var/lib/libvirt/images' },
    domainType = 'kvm',
    machine = 'q35',
    cpu = domainType === 'kvm' ? 'host-passthrough' : 'maximum',
    fwCfgName = props.os.variant === 'flatcar' ? 'opt/org.flatcar-linux/config' : 'opt/com.coreos/config',
    autostart = true,
  } = props;
  return { ...props, prefix, pool, domainType, machine, cpu, fwCfgName, autostart };
}
