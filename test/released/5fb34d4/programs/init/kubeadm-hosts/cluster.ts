import { ExistingHosts, MultiMasterCluster } from 'kvorum';
import type { ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import {
  ClusterNetwork,
  ClusterSecrets,
  ContainerRuntime,
  Kubeadm,
  KubernetesPrograms,
  KubernetesVersion,
} from 'kvorum/kubeadm';
import { HostNetwork, Hostname, LoginUser, MachineOs, TimeSync } from 'kvorum/machine';

/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();

const masters = [
  { name: 'master-0', address: '10.0.0.10', mac: '52:54:00:00:00:16' },
  { name: 'master-1', address: '10.0.0.11', mac: '52:54:00:00:00:17' },
  { name: 'master-2', address: '10.0.0.12', mac: '52:54:00:00:00:18' },
];

/** Who may log in to the machines. */
const sshPublicKey =
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt you@example.com';

/** The whole cluster. Change what is said here: what cannot work is refused, with the change to make. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  return new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      // 'steady' once the cluster is there.
      phase: 'bootstrap',
      // `npx kvorum secrets init secrets` makes them.
      secrets: ClusterSecrets.fromDirectory('secrets'),
      programs: KubernetesPrograms.inImage(),
      runtime: ContainerRuntime.crio(),
      network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
    }),
    infrastructure: new ExistingHosts({
      os: MachineOs.altContainer(),
      platform: 'metal',
      parts: [
        new Hostname(),
        new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
        new TimeSync({ servers: ['ntp.example.com'] }),
      ],
      masters: masters.map(({ name, address, mac }) => ({
        name,
        address,
        parts: [new HostNetwork({ mac, addresses: [`${address}/24`], gateway: '10.0.0.1', dns: ['10.0.0.1'] })],
      })),
    }),
    endpoint: new NodeLocalEndpoint({
      name: 'api.prod.internal',
      port: 8443,
      ca: Kubeadm.CA_FILE,
      programs: BalancerPrograms.inImage(),
    }),
  });
}
