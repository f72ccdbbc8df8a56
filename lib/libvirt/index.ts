export { LibvirtHosts } from './libvirt-hosts';
export type {
  Hypervisor,
  LibvirtHostOptions,
  LibvirtHostsProps,
  LibvirtImage,
  LibvirtMachines,
  LibvirtMasters,
  LibvirtNodeOptions,
  LibvirtPool,
} from './libvirt-hosts-props';
export type { LibvirtHostsSettings, LibvirtMachineSettings } from './libvirt-settings';
