import { Findings, MultiMasterCluster } from 'kvorum';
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
import { LibvirtHosts } from 'kvorum/libvirt';
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';

/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();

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
    infrastructure: new LibvirtHosts({
      os: MachineOs.altContainer(),
      // Put in what sha256sum prints for your image.
      image: { file: 'images/k8s.qcow2', sha256: '0000000000000000000000000000000000000000000000000000000000000000' },
      // To try it on this machine: [{ name: 'laptop', uri: 'qemu:///system', nat: true }]
      hypervisors: [
        { name: 'kvm-1', uri: 'qemu+ssh://root@10.0.0.2/system' },
        { name: 'kvm-2', uri: 'qemu+ssh://root@10.0.0.3/system' },
        { name: 'kvm-3', uri: 'qemu+ssh://root@10.0.0.4/system' },
      ],
      bridge: 'br0',
      subnet: '10.0.0.0/24',
      gateway: '10.0.0.1',
      dns: ['10.0.0.1'],
      // Memory is in MiB.
      masters: {
        memory: 4096,
        cores: 2,
        addresses: ['10.0.0.11', '10.0.0.12', '10.0.0.13'],
      },
      workers: { memory: 6144, cores: 2, addresses: ['10.0.0.21', '10.0.0.22', '10.0.0.23'] },
      parts: [
        new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
        // Runbooks log in as this user, and cannot type a password.
        new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
        new TimeSync({ servers: ['ntp.example.com'] }),
      ],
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
