import { Cidr } from '../core/values/ip';
import { seedNetwork } from '../machine/cloud-init/netplan';
import type { IMachine, IMachinePart } from '../machine/config/machine';
import type { MachineConfig } from '../machine/config/machine-config';
import { BlockDevice } from '../machine/entries/block-device';
import { CONTAINER_DIRECTORY_SETTING, CONTAINER_FILESYSTEM_SETTING, DataDisk } from '../machine/parts/data-disk';
import { Hostname } from '../machine/parts/hostname';
import { HostNetwork } from '../machine/parts/network/host-network';
import { SystemdCommand } from '../systemd/command';
import { SystemdUnit } from '../systemd/unit';
import type { Domain } from './domain';
import { SERIALS } from './domain';
import type { Settings } from './libvirt-hosts-props';
import growDisks from './scripts/grow-disks.sh';

/** The name of the network interface. Not `eth0`: udev races with the kernel for names of that form. */
export const INTERFACE = 'lan0';

/** A disk as its machine sees it. */
export function deviceOf(serial: string): BlockDevice {
  return BlockDevice.byId(`virtio-${serial}`);
}

const ETCD_DISK = new DataDisk({
  name: SERIALS.etcd,
  device: deviceOf(SERIALS.etcd),
  mountPoint: '/var/lib/etcd',
  neededBy: ['kubelet.service'],
});

const GROW_SCRIPT = '/etc/kvorum/grow-disks.sh';
const GROWN_DISKS = Object.values(SERIALS).map((serial) => deviceOf(serial).path);

const GROW_DISKS: IMachinePart = {
  name: 'grow-disks',
  bind(machine: IMachine): void {
    machine.addFile({ path: GROW_SCRIPT, contents: growDisks, mode: 0o644 });
    machine.addUnit(
      new SystemdUnit({
        name: 'kvorum-grow-disks.service',
        enabled: true,
        unit: {
          Description: 'Grow filesystems to the size of their disks',
          RequiresMountsFor: ['/var/lib/etcd', '/var/lib/containers', '/var/lib/containerd'],
          Before: ['kubelet.service'],
        },
        service: {
          Type: 'oneshot',
          RemainAfterExit: true,
          ExecStart: [SystemdCommand.of(['/bin/bash', GROW_SCRIPT, ...GROWN_DISKS])],
        },
        install: { WantedBy: ['multi-user.target'] },
      }),
    );
  },
};

/** The parts derived from a host's domain, followed by the program's parts. */
export function guestParts({ role, address, mac, parts }: Domain, settings: Settings): readonly IMachinePart[] {
  const { subnet, gateway, dns } = settings;
  const network = { mac, addresses: [`${address}/${Cidr.parse(subnet).prefix}`], gateway, dns };
  return [
    new Hostname(),
    ...(settings.os.setup === 'installer'
      ? [seedNetwork(INTERFACE, { ...network, name: 'network', dhcp: false, acceptRa: true })]
      : [interfaceName(mac), new HostNetwork(network)]),
    ...(role === 'master' ? [ETCD_DISK] : []),
    GROW_DISKS,
    ...parts,
  ];
}

/** The disk for containers. Its mount point depends on the runtime that the distribution has put into the config. */
export function containerDisk(config: MachineConfig): IMachinePart {
  const [unit, mountPoint] = config._hasUnit('crio.service')
    ? ['crio.service', '/var/lib/containers']
    : ['containerd.service', config._setting(CONTAINER_DIRECTORY_SETTING) ?? '/var/lib/containerd'];
  const name = SERIALS.containers;
  return new DataDisk({
    name,
    device: deviceOf(name),
    mountPoint,
    // It has only images and containers, which a new installation must not inherit.
    wipe: true,
    neededBy: [unit, 'kubelet.service'],
    ...(config._setting(CONTAINER_FILESYSTEM_SETTING) === 'btrfs' && { format: 'btrfs' }),
  });
}

/** The kernel's name for the interface depends on the machine type and on the image. */
function interfaceName(mac: string): IMachinePart {
  // VLANs and bridges inherit the MAC address, but not the driver.
  const contents = `[Match]\nMACAddress=${mac}\nDriver=virtio_net\n\n[Link]\nName=${INTERFACE}\n`;
  return {
    name: 'interface-name',
    bind: (machine) => machine.addFile({ path: `/etc/systemd/network/10-${INTERFACE}.link`, contents, mode: 0o644 }),
  };
}
