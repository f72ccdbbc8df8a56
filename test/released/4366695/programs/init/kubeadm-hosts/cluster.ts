import { ExistingHosts, MultiMasterCluster } from 'kvorum';
import type { ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import {
  ClusterNetwork,
  ClusterSecrets,
  ContainerRuntime,
  Kubeadm,
  KubernetesPrograms,
  KubernetesVersion,
} from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();

/** The name and port of the API, and where its balancers come from. */
const api = {
  name: 'api.prod.internal',
  port: 8443,
  ca: Kubeadm.CA_FILE,
  programs: BalancerPrograms.packages(),
};

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  return new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      // Create them with `npx kvorum secrets init secrets`.
      secrets: ClusterSecrets.fromDirectory('secrets'),
      programs: KubernetesPrograms.release(),
      runtime: ContainerRuntime.containerdPackage(),
      network: ClusterNetwork.flannel({ podSubnet: '10.244.0.0/16' }),
      // The CIS benchmark, verified kubelets, Pod Security baseline, and automatic certificate renewal.
      hardening: true,
      // For the etcd backups: any image with a shell and curl.
      toolImage: 'docker.io/curlimages/curl:8.14.1',
    }),
    // A snapshot every six hours, on the masters. Copy them to another place, too: see EtcdBackup.
    etcd: { backup: {} },
    // The namespace of the cluster's manifests. The backup needs privileged Pods.
    namespace: 'kube-system',
    // Running hosts with nothing but the operating system, SSH, and sudo without a password.
    infrastructure: new ExistingHosts({
      os: MachineOs.debian({ release: '13' }),
      masters: [
        { name: 'master-0', address: '10.0.0.10' },
        { name: 'master-1', address: '10.0.0.11' },
        { name: 'master-2', address: '10.0.0.12' },
      ],
      workers: [{ name: 'worker-0', address: '10.0.0.20' }],
    }),
    endpoint: new NodeLocalEndpoint({
      ...api,
      // The address for kubectl: a free one in the masters' subnet. It moves if a master fails.
      public: new KeepalivedEndpoint({
        ...api,
        on: 'masters',
        interface: 'eth0',
        subnet: '10.0.0.0/24',
        virtualIp: '10.0.0.100',
      }),
    }),
  });
}
