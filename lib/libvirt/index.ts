export { LibvirtHosts } from './libvirt-hosts';
export type {
  Hypervisor,
  LibvirtHostOptions,
  LibvirtHostsProps,
  LibvirtImage,
  LibvirtMachines,
  LibvirtMasters,
  LibvirtPool,
} from './libvirt-hosts-props';
