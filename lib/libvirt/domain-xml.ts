import { digestOf } from '../core/digest';
import type { MachineOs } from '../machine/config/machine-os';
import type { Disk, Domain } from './domain';
import { SERIALS } from './domain';
import type { Settings } from './libvirt-hosts-props';

const CPU_MODES = ['host-passthrough', 'host-model', 'maximum'];

/**
 * A video device. Without one, the boot loader of Debian's cloud images may not start. Its output is only visible with
 * `virsh screenshot`.
 */
const VIDEO = `    <video>
      <model type='vga'/>
    </video>`;

/**
 * Renders a domain's libvirt XML. The props schema allows no character that XML would interpret. `apply.sh` fills in
 * the metadata. The console has no log file, because Ignition prints the whole config there when it fails.
 */
export function renderDomainXml({ name, memory, cores, mac, disks }: Domain, settings: Settings): string {
  const { domainType, machine, cpu, fwCfgName, pool, bridge } = settings;
  const files = `${pool.path}/${name}`;
  const hasSeed = settings.os.setup === 'installer';
  const fwCfg = `  <sysinfo type='fwcfg'>
    <entry name='${fwCfgName}' file='${files}.ign'/>
  </sysinfo>
`;
  const devices = [
    ...disks.map((disk, i) => diskXml(disk, i, files)),
    ...(hasSeed ? [seedXml(disks.length, files)] : []),
    ...(hasSeed || !hasSerialConsole(settings.os) ? [VIDEO] : []),
  ];
  return `<domain type='${domainType}'>
  <name>${name}</name>
  <uuid>${uuidOf(name)}</uuid>
  <metadata/>
  <memory unit='MiB'>${memory}</memory>
  <vcpu>${cores}</vcpu>
${hasSeed ? '' : fwCfg}  <os>
    <type arch='x86_64' machine='${machine}'>hvm</type>
    <boot dev='hd'/>
  </os>
  <features>
    <acpi/>
    <apic/>
  </features>
  ${CPU_MODES.includes(cpu) ? `<cpu mode='${cpu}'/>` : `<cpu mode='custom'><model>${cpu}</model></cpu>`}
  <clock offset='utc'/>
  <devices>
${devices.join('\n')}
    <interface type='bridge'>
      <mac address='${mac}'/>
      <source bridge='${bridge}'/>
      <model type='virtio'/>
    </interface>
    <controller type='usb' model='none'/>
    <serial type='pty'/>
    <console type='pty'/>
    <channel type='unix'>
      <target type='virtio' name='org.qemu.guest_agent.0'/>
    </channel>
    <rng model='virtio'>
      <backend model='random'>/dev/urandom</backend>
    </rng>
  </devices>
</domain>
`;
}

/** Whether the public image of a system prints its boot messages on the serial console. */
export function hasSerialConsole(os: MachineOs): boolean {
  return os._traits.hasSerialConsole;
}

/** Disks are files, because AppArmor's helper does not follow references to volumes. */
function diskXml({ serial }: Disk, index: number, files: string): string {
  // Discarding would release the space that was allocated for etcd.
  const discard = serial === SERIALS.etcd ? 'ignore' : 'unmap';
  return `    <disk type='file' device='disk'>
      <driver name='qemu' type='qcow2' cache='none' discard='${discard}'/>
      <source file='${files}-${serial}.qcow2'/>
      <target dev='${targetName(index)}' bus='virtio'/>
      <serial>${serial}</serial>
    </disk>`;
}

/** The seed is a virtio disk, because the kernel of Debian's `genericcloud` image may have no CD-ROM driver. */
function seedXml(index: number, files: string): string {
  return `    <disk type='file' device='disk'>
      <driver name='qemu' type='raw'/>
      <source file='${files}.iso'/>
      <target dev='${targetName(index)}' bus='virtio'/>
      <readonly/>
    </disk>`;
}

function targetName(index: number): string {
  return `vd${String.fromCharCode('a'.charCodeAt(0) + index)}`;
}

/**
 * A stable UUID, because libvirt redefines a domain only if its UUID is the same. UUID version 8 is for UUIDs that an
 * application derives.
 */
function uuidOf(name: string): string {
  return digestOf(`kvorum ${name}`, 30).replace(/(.{8})(.{4})(.{3})(.{3})/, '$1-$2-8$3-8$4-');
}
