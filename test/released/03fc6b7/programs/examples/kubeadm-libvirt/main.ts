import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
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
import type { Hypervisor, LibvirtHostsProps } from 'kvorum/libvirt';
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';

export const servers: readonly Hypervisor[] = [
  { name: 'node3', uri: 'qemu+ssh://root@10.150.0.3/system', uplink: 'eno1' },
  { name: 'node4', uri: 'qemu+ssh://root@10.150.0.4/system', uplink: 'eno1' },
  { name: 'node5', uri: 'qemu+ssh://root@10.150.0.5/system', uplink: 'eno1' },
];
export const laptop: readonly Hypervisor[] = [{ name: 'laptop', uri: 'qemu:///system', nat: true }];

const sshKey = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFTHIhdBR+hO4szyahwdyen/5CysSTPVxcr2Vj1ziq5F altcos@admin';

export const machines: LibvirtHostsProps = {
  // To try it on one machine: `hypervisors: laptop`.
  hypervisors: servers,
  os: MachineOs.altContainer(),
  // Put in what `sha256sum images/k8s.qcow2` prints.
  image: { file: 'images/k8s.qcow2', sha256: '0'.repeat(64) },
  bridge: 'br0',
  subnet: '10.150.0.0/24',
  gateway: '10.150.0.1',
  dns: ['10.150.0.1'],
  masters: { memory: 4096, cores: 2, addresses: ['10.150.0.161', '10.150.0.162', '10.150.0.163'] },
  workers: { memory: 6144, cores: 2, addresses: ['10.150.0.171', '10.150.0.172', '10.150.0.173'] },
  parts: [
    new LoginUser({ name: 'altcos', admin: true, sshAuthorizedKeys: [sshKey] }),
    new SudoRules({ name: 'altcos', rules: [{ user: 'altcos', commands: 'ALL', noPassword: true }] }),
    new TimeSync({ servers: ['ntp1.example.org', 'ntp2.example.org'] }),
  ],
};

/** Three masters and three workers in virtual machines, which form a cluster by themselves. */
export function program(app: ClusterApp, hosts = machines, secrets = '~/.kvorum/lab'): MultiMasterCluster {
  const api = { name: 'api.lab.internal', port: 8443, ca: Kubeadm.CA_FILE };
  const virtualAddress = { virtualIp: '10.150.0.160', interface: LibvirtHosts.INTERFACE, subnet: hosts.subnet };
  const cluster = new MultiMasterCluster(app, 'lab', {
    replicas: 3,
    infrastructure: new LibvirtHosts(hosts),
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      phase: 'bootstrap',
      secrets: ClusterSecrets.fromDirectory(secrets),
      programs: KubernetesPrograms.inImage(),
      runtime: ContainerRuntime.crio(),
      network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
    }),
    endpoint: new NodeLocalEndpoint({
      ...api,
      programs: BalancerPrograms.inImage(),
      public: new KeepalivedEndpoint({ ...api, ...virtualAddress, on: 'masters' }),
    }),
    audit: AuditPolicy.recommended(),
  });
  Findings.of(cluster).acknowledge('KV5764', 'runbooks need sudo without a password, and altcos logs in only by key');
  return cluster;
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
