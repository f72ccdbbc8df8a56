import type { Domain } from './domain';
import type { Settings } from './libvirt-hosts-props';

/** The settings of a virtual machine. */
export interface LibvirtMachineSettings {
  /** The name of its host. */
  readonly host: string;
  /** The role of its host. */
  readonly role: 'master' | 'worker';
  /** The name of its hypervisor. */
  readonly hypervisor: string;
  /** Its IPv4 address. */
  readonly address: string;
  /** Number of virtual CPUs. */
  readonly cores: number;
  /** Memory in MiB. */
  readonly memory: number;
  /** Disk sizes in GiB: `root`, `etcd`, `containers`, and those of `extraDisks`. A root disk with the image's size is left out. */
  readonly disks: Readonly<Record<string, number | undefined>>;
}

/** The settings of `LibvirtHosts`. */
export interface LibvirtHostsSettings {
  /** The operating system, for example `Debian 13`. */
  readonly os: string;
  /** The beginning of the names of domains and volumes. */
  readonly prefix: string;
  /** The network of the machines. */
  readonly subnet: string;
  /** The type of the domains. */
  readonly domainType: 'kvm' | 'qemu';
  /** The CPU model. */
  readonly cpu: string;
  /** Whether machines start when their hypervisor boots. */
  readonly autostart: boolean;
  /** The machines, masters first. */
  readonly machines: readonly LibvirtMachineSettings[];
}

export function libvirtSettings(settings: Settings, domains: readonly Domain[]): LibvirtHostsSettings {
  const { os, prefix, subnet, domainType, cpu, autostart } = settings;
  const machines = domains.map(({ host, role, hypervisor, address, cores, memory, disks }) => ({
    ...{ host, role, hypervisor, address, cores, memory },
    disks: Object.fromEntries(disks.map(({ serial, size }) => [serial, size])),
  }));
  return { os: os.toString(), prefix, subnet, domainType, cpu, autostart, machines };
}
