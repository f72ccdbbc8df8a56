import type { ClusterRecord } from '../changes/lock/cluster-record';
import { digestOf } from '../core/digest';
import type { IMachinePart } from '../machine/config/machine';
import { recordedHosts } from '../roles/runbook-hosts';
import { spread } from '../topology/spread';
import { activeHypervisors } from './hypervisors';
import type { LibvirtMasters, Settings } from './libvirt-hosts-props';

/** The serial numbers of the disks that the library manages. The XML and the machine config both take them from here. */
export const SERIALS = { root: 'root', etcd: 'etcd', containers: 'containers' } as const;

/** The default size of the etcd disk in GiB. */
export const ETCD_DISK_SIZE = 10;

/** The size in GiB of the system disk of Debian and Ubuntu, if none is given. Their images have almost no free space. */
const CLOUD_ROOT_DISK_SIZE = 20;

/** A disk of a domain. */
export interface Disk {
  readonly serial: string;
  /** In GiB; undefined for the size of the image. */
  readonly size: number | undefined;
  /** The prop that sets the size. */
  readonly property: string;
}

/** The virtual machine of a host. */
export interface Domain {
  /** Its name in libvirt. */
  readonly name: string;
  readonly host: string;
  readonly role: 'master' | 'worker';
  readonly hypervisor: string;
  readonly address: string;
  readonly mac: string;
  /** In MiB. */
  readonly memory: number;
  readonly cores: number;
  /** The system disk comes first. */
  readonly disks: readonly Disk[];
  /** The parts that the program adds. */
  readonly parts: readonly IMachinePart[];
}

/** The domains of a cluster, masters first. Hosts that are in the lock keep their names and hypervisors. */
export function planDomains(settings: Settings, deployed: ClusterRecord | undefined): readonly Domain[] {
  return (['master', 'worker'] as const).flatMap((role) => {
    const machines = settings[`${role}s`];
    if (machines === undefined) return [];
    const { addresses, memory, cores } = machines;
    const hosts = hostNames(role, addresses, deployed, settings.retired);
    const hypervisors = spread(
      hosts,
      activeHypervisors(settings),
      (host) => settings.hosts?.[host]?.hypervisor ?? deployed?.hosts[host]?.zone,
    );
    const disks = disksOf(role, machines, settings.os.setup === 'installer' ? CLOUD_ROOT_DISK_SIZE : undefined);
    return hosts.map((host, i): Domain => {
      const name = `${settings.prefix}-${host}`;
      const address = addresses[i]!;
      const own = settings.hosts?.[host];
      const mac = own?.mac?.toLowerCase() ?? derivedMac(name, address);
      const parts = [settings, machines, own].flatMap((level) => level?.parts ?? []);
      return { name, host, role, hypervisor: hypervisors.get(host)!, address, mac, memory, cores, disks, parts };
    });
  });
}

/**
 * Existing hosts keep their names. If names only followed the list order, removing one address would rename all hosts
 * after it.
 */
function hostNames(
  role: Domain['role'],
  addresses: readonly string[],
  deployed: ClusterRecord | undefined,
  retired: readonly string[] = [],
): readonly string[] {
  const recorded = deployed === undefined ? [] : recordedHosts(deployed, role);
  const known = new Map(recorded.map(({ name, address }) => [address, name]));
  // Retired names are skipped only if there is a lock. Without one, skipping would shift the names of existing hosts.
  const taken = new Set([...addresses.map((address) => known.get(address)), ...(deployed ? retired : [])]);
  let number = 0;
  const nextFree = (): string => {
    let name: string;
    do name = `${role}${String(++number).padStart(2, '0')}`;
    while (taken.has(name));
    return name;
  };
  return addresses.map((address) => known.get(address) ?? nextFree());
}

/** The address is part of the input, because two programs may have clusters with the same name in one network. */
function derivedMac(domain: string, address: string): string {
  return `52:54:00${digestOf(`${domain} ${address}`, 6).replace(/../g, ':$&')}`;
}

function disksOf(role: Domain['role'], machines: LibvirtMasters, defaultRootSize: number | undefined): readonly Disk[] {
  const { rootDiskSize, etcdDiskSize = ETCD_DISK_SIZE, containerDiskSize = 30, extraDisks = {} } = machines;
  return [
    { serial: SERIALS.root, size: rootDiskSize ?? defaultRootSize, property: 'rootDiskSize' },
    ...(role === 'master' ? [{ serial: SERIALS.etcd, size: etcdDiskSize, property: 'etcdDiskSize' }] : []),
    { serial: SERIALS.containers, size: containerDiskSize, property: 'containerDiskSize' },
    ...Object.keys(extraDisks)
      .sort()
      .map((serial) => ({ serial, size: extraDisks[serial], property: `extraDisks.${serial}` })),
  ];
}
