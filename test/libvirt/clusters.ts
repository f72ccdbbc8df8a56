import { ClusterApp } from 'kvorum';
import type { MultiMasterCluster, MultiMasterClusterProps } from 'kvorum';
import { LibvirtHosts } from 'kvorum/libvirt';
import type { Hypervisor, LibvirtHostsProps } from 'kvorum/libvirt';
import { MachineOs } from 'kvorum/machine';

import { machines } from '../../examples/kubeadm-libvirt/main';
import { kubeadm, lab, OWN_IMAGE } from '../kubeadm/clusters';

export type Props = Partial<LibvirtHostsProps>;

/** Hypervisors from node3 on. */
export function hypervisors(count: number): readonly Hypervisor[] {
  return Array.from({ length: count }, (_, i) => ({
    name: `node${i + 3}`,
    uri: `qemu+ssh://10.150.0.${i + 3}/system`,
  }));
}

/** The masters of the example, with changes. */
export function masters(changes: Partial<LibvirtHostsProps['masters']>): Props {
  return { masters: { ...machines.masters, ...changes } };
}

/** Its workers, with changes. */
export function workers(changes: Partial<LibvirtHostsProps['workers']>): Props {
  return { workers: { ...machines.workers!, ...changes } };
}

/** A cluster on the machines of the example, with changes. */
export function clusterOf(
  changes: Props = {},
  more: Partial<MultiMasterClusterProps> = {},
  app = ClusterApp.forTesting(),
): MultiMasterCluster {
  const os = MachineOs.altContainer({ contains: OWN_IMAGE });
  return lab(app, kubeadm(), { infrastructure: new LibvirtHosts({ ...machines, os, ...changes }), ...more });
}

/** The files of a cluster, by their paths in its folder. */
export function filesOf(cluster: MultiMasterCluster): Readonly<Record<string, string>> {
  const files = (cluster.node.root as ClusterApp).render();
  return Object.fromEntries(files.map(({ path, text }) => [path.replace(/^lab\//, ''), text]));
}

/** The hypervisors of the hosts of a cluster. */
export function placesOf({ hosts }: MultiMasterCluster): string {
  return hosts.hosts.map(({ name, zone }) => `${name}@${zone}`).join(' ');
}
