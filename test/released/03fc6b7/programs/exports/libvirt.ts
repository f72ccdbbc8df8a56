import * as exported from 'kvorum/libvirt';
export type { LibvirtHosts, Hypervisor, LibvirtHostOptions, LibvirtHostsProps, LibvirtImage, LibvirtMachines, LibvirtMasters, LibvirtNodeOptions, LibvirtPool } from 'kvorum/libvirt';

console.log(["LibvirtHosts"].filter((name) => !(name in exported)));
