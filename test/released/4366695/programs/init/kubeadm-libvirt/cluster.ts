import { Findings, MultiMasterCluster, SSH_KEY_PLACEHOLDER } from 'kvorum';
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
import { LibvirtHosts } from 'kvorum/libvirt';
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';

/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();

/** Put in your public SSH key, such as the line in ~/.ssh/id_ed25519.pub. Only the preview accepts the placeholder. */
const sshPublicKey = SSH_KEY_PLACEHOLDER;

/** What every machine gets in addition to Kubernetes. */
const parts = [
  new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
  // Scripts log in as this user, and cannot type a password.
  new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
  new TimeSync({ servers: ['0.pool.ntp.org', '1.pool.ntp.org'] }),
];

/** The name and port of the API, and where its balancers come from. */
const api = {
  name: 'api.prod.internal',
  port: 8443,
  ca: Kubeadm.CA_FILE,
  programs: BalancerPrograms.packages(),
};

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  const prod = new MultiMasterCluster(app, 'prod', {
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
    infrastructure: new LibvirtHosts({
      os: MachineOs.debian({ release: '13' }),
      image: {
        url: 'https://cloud.debian.org/images/cloud/trixie/latest/debian-13-genericcloud-amd64.qcow2',
        checksumsUrl: 'https://cloud.debian.org/images/cloud/trixie/latest/SHA512SUMS',
      },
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
      parts,
    }),
    endpoint: new NodeLocalEndpoint({
      ...api,
      // The address for kubectl: a free one in the masters' subnet. It moves if a master fails.
      public: new KeepalivedEndpoint({
        ...api,
        on: 'masters',
        interface: LibvirtHosts.INTERFACE,
        subnet: '10.0.0.0/24',
        virtualIp: '10.0.0.100',
      }),
    }),
  });
  Findings.of(prod).acknowledge('KV5764', 'runbooks need sudo without a password, and ops logs in only by key');
  return prod;
}
