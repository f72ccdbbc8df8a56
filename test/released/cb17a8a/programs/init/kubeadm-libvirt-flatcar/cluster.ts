import { Findings, MultiMasterCluster, SSH_KEY_PLACEHOLDER, type ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import { LoginUser, MachineOs, SudoRules, TimeSync, UpdateReboots } from 'kvorum/machine';

/** Put in your public SSH key, such as the line in ~/.ssh/id_ed25519.pub. Only the preview accepts the placeholder. */
const sshPublicKey = SSH_KEY_PLACEHOLDER;

/** What every machine gets in addition to Kubernetes. */
const parts = [
  new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
  // Scripts log in as this user, and cannot type a password.
  new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
  new TimeSync({ servers: ['0.pool.ntp.org', '1.pool.ntp.org'] }),
  // No host reboots by itself. Run `npx kvorum run update-hosts` regularly: it drains each node first.
  new UpdateReboots({ window: 'never' }),
];

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export const cluster = (app: ClusterApp): MultiMasterCluster => {
  const prod = new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit: AuditPolicy.recommended(),
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.35.4'),
      // Create them with `npx kvorum secrets init secrets`.
      secrets: ClusterSecrets.fromDirectory('secrets'),
      network: ClusterNetwork.flannel({ podSubnet: '10.244.0.0/16' }),
      // The CIS benchmark, verified kubelets, Pod Security baseline, and automatic certificate renewal.
      hardening: true,
      // /etc/hosts lists only the masters and the host itself, so a new worker changes no other worker.
      hostsFile: 'masters',
      // A stopping API server ends its watches, instead of waiting a minute for them.
      drainWatches: true,
      // Only the runbooks update-hosts and update-masters reboot the masters for updates, one at a time.
      masterReboots: 'runbook',
    }),
    // A snapshot every six hours, on the masters. Add offCluster to copy them to another place, too.
    // A backup must leave 17 % of the disk free, because the kubelet evicts Pods below 15 %.
    etcd: { backup: { minimumFree: 17 } },
    // The namespace of the cluster's manifests. The backup needs privileged Pods.
    namespace: 'kube-system',
    infrastructure: new LibvirtHosts({
      os: MachineOs.flatcar({ release: '4593.2.5' }),
      image: {
        url: 'https://stable.release.flatcar-linux.net/amd64-usr/4593.2.5/flatcar_production_qemu_image.img',
        checksumsUrl: 'https://stable.release.flatcar-linux.net/amd64-usr/4593.2.5/flatcar_production_qemu_image.img.DIGESTS',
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
    // How scripts log in: as root, or as a user with sudo without a password. Also: port, keyFile, jumpHost.
    login: { user: 'ops' },
    // Each node reaches the API through its own haproxy. The port cannot change later.
    // kubectl uses the virtual IP: a free address in the masters' subnet, which moves if a master fails.
    endpoint: new NodeLocalEndpoint({ port: 7445, public: { virtualIp: '10.0.0.100', subnet: '10.0.0.0/24' } }),
  });
  Findings.of(prod).acknowledge('KV5764', 'runbooks need sudo without a password, and ops logs in only by key');
  return prod;
};
