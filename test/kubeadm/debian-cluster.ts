import { ExistingHosts, MultiMasterCluster } from 'kvorum';
import type { ClusterApp, ExistingHostsProps, Replicas } from 'kvorum';
import { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import type { KeepalivedEndpointProps } from 'kvorum/balancer';
import {
  ClusterNetwork,
  ClusterSecrets,
  ContainerRuntime,
  Kubeadm,
  KubernetesPrograms,
  KubernetesVersion,
} from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

import { keepBootstrapping, kubeadm } from './clusters';

/** Three masters and a worker on Debian 13, at the addresses of the stock lab. */
export function debianCluster(
  app: ClusterApp,
  props: Partial<KubeadmProps> = {},
  hosts: Partial<ExistingHostsProps> = {},
  replicas: Replicas = 3,
  place: Partial<KeepalivedEndpointProps> = {},
): MultiMasterCluster {
  const api = { name: 'api.lab.internal', port: 8443, ca: Kubeadm.CA_FILE, programs: BalancerPrograms.packages() };
  const virtualAddress = {
    on: 'masters',
    interface: 'eth0',
    subnet: '10.77.0.0/24',
    virtualIp: '10.77.0.100',
  } as const;
  const cluster = new MultiMasterCluster(app, 'lab', {
    replicas,
    distribution: kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.34.3'),
      secrets: ClusterSecrets.fromDirectory('secrets'),
      programs: KubernetesPrograms.release(),
      runtime: ContainerRuntime.containerdPackage(),
      network: ClusterNetwork.flannel(),
      ...props,
    }),
    infrastructure: new ExistingHosts({
      os: MachineOs.debian({ release: '13' }),
      masters: [1, 2, 3].map((i) => ({ name: `m${i}`, address: `10.77.0.1${i}` })),
      workers: [{ name: 'w1', address: '10.77.0.21' }],
      ...hosts,
    }),
    endpoint: new NodeLocalEndpoint({
      ...api,
      public: new KeepalivedEndpoint({ ...api, ...virtualAddress, ...place }),
    }),
  });
  keepBootstrapping(app, cluster);
  return cluster;
}
