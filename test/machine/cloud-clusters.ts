/** Debian clusters on the two infrastructures that boot cloud images. */
import { Findings, MultiMasterCluster } from 'kvorum';
import type { ClusterApp, IInfrastructure, MultiMasterClusterProps } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ContainerRuntime, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import type { LibvirtHostsProps } from 'kvorum/libvirt';
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';
import type { YandexCloudProps } from 'kvorum/yandex';

import { ENDPOINT, keepBootstrapping, kubeadm } from '../kubeadm/clusters';

export const DEBIAN = MachineOs.debian({ release: '13' });
export const SSH_KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f ops';
export const CLOCK = new TimeSync({ servers: ['ntp.example.org'] });
export const SUDO = new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] });

/** The parts that every such cluster needs. */
export function basicParts(key = SSH_KEY): readonly IMachinePart[] {
  return [CLOCK, new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [key] }), SUDO];
}

export const ON_LIBVIRT: LibvirtHostsProps = {
  os: DEBIAN,
  image: { url: 'https://images.example.org/debian.qcow2', checksumsUrl: 'https://images.example.org/SHA512SUMS' },
  hypervisors: [3, 4, 5].map((i) => ({ name: `node${i}`, uri: `qemu+ssh://10.150.0.${i}/system` })),
  ...{ bridge: 'br0', subnet: '10.150.0.0/24', gateway: '10.150.0.1', dns: ['10.150.0.1'] },
  masters: { memory: 2048, cores: 2, addresses: ['10.150.0.161', '10.150.0.162', '10.150.0.163'] },
  workers: { memory: 1024, cores: 1, addresses: ['10.150.0.171'] },
  parts: basicParts(),
};

export const IN_YANDEX_CLOUD: YandexCloudProps = {
  ...{ folderId: 'b1g', os: DEBIAN, imageFamily: 'debian-13', network: { cidr: '10.10.0.0/16' } },
  zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
  masters: { cores: 4, memory: 8 },
  workers: { count: 1, cores: 4, memory: 8 },
  ...{ apiClients: ['10.0.0.0/8'], sshClients: ['10.0.0.0/8'] },
  parts: basicParts(),
};

export function cloudCluster(
  app: ClusterApp,
  infrastructure: IInfrastructure,
  props: Partial<KubeadmProps> = {},
  more: Partial<MultiMasterClusterProps> = {},
  id = 'lab',
): MultiMasterCluster {
  const distribution = kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.34.3'),
    programs: KubernetesPrograms.release(),
    runtime: ContainerRuntime.containerdPackage(),
    network: ClusterNetwork.flannel(),
    ...props,
  });
  const endpoint = new NodeLocalEndpoint({ ...ENDPOINT, programs: BalancerPrograms.packages() });
  const cluster = new MultiMasterCluster(app, id, { replicas: 3, distribution, infrastructure, endpoint, ...more });
  Findings.of(cluster).acknowledge('KV5764', 'the installer needs sudo');
  keepBootstrapping(app, cluster);
  return cluster;
}
