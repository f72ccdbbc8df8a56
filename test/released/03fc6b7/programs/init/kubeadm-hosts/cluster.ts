import { ExistingHosts, Findings, MultiMasterCluster } from 'kvorum';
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
import { HostNetwork, Hostname, LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';

/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();

const masters = [
  { name: 'master-0', address: '10.0.0.10', mac: '52:54:00:00:00:16' },
  { name: 'master-1', address: '10.0.0.11', mac: '52:54:00:00:00:17' },
  { name: 'master-2', address: '10.0.0.12', mac: '52:54:00:00:00:18' },
];

/** The key of the administrators of the machines. */
const sshPublicKey =
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt you@example.com';

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  const prod = new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      // Set it to 'steady' when the cluster runs.
      phase: 'bootstrap',
      // Create them with `npx kvorum secrets init secrets`.
      secrets: ClusterSecrets.fromDirectory('secrets'),
      programs: KubernetesPrograms.inImage(),
      runtime: ContainerRuntime.crio(),
      network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
      // On Flatcar and Fedora CoreOS, only the runbook update-masters reboots masters for updates, one at a time.
      masterReboots: 'runbook',
      // For the backups of etcd: any image with a shell and curl.
      toolImage: 'docker.io/curlimages/curl:8.14.1',
    }),
    // A snapshot each night, on the masters. Copy them to another place, too: see EtcdBackup.
    etcd: { backup: {} },
    infrastructure: new ExistingHosts({
      os: MachineOs.altContainer(),
      platform: 'metal',
      parts: [
        new Hostname(),
        new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
        // Runbooks log in as this user, and cannot type a password.
        new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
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
  Findings.of(prod).acknowledge('KV5764', 'runbooks need sudo without a password, and ops logs in only by key');
  return prod;
}
