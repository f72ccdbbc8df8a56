import { ClusterApp, Findings, MultiMasterCluster, SSH_KEY_PLACEHOLDER } from 'kvorum';
import { BalancerHosts, KeepalivedEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import type { Hypervisor, LibvirtHostsProps } from 'kvorum/libvirt';
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';

/** Change it to `flatcar` for a public image. `alt` needs an image that you build yourself: see README.md. */
const SYSTEM: keyof typeof systems = 'alt';

export const servers: readonly Hypervisor[] = [
  { name: 'node3', uri: 'qemu+ssh://root@10.150.0.3/system', uplink: 'eno1' },
  { name: 'node4', uri: 'qemu+ssh://root@10.150.0.4/system', uplink: 'eno1' },
  { name: 'node5', uri: 'qemu+ssh://root@10.150.0.5/system', uplink: 'eno1' },
];
export const laptop: readonly Hypervisor[] = [{ name: 'laptop', uri: 'qemu:///system', nat: true }];

/** haproxy and keepalived run on the hypervisors, because the image has neither. */
const balancers = BalancerHosts.of(
  [3, 4, 5].map((i) => ({ name: `node${i}`, address: `10.150.0.${i}/24`, interface: 'br0' })),
);

/** Some builds of ALT's image give altcos a well-known password. `*` matches no password. */
const noPassword: IMachinePart = {
  name: 'no-password',
  bind: (machine) => machine.addButane({ passwd: { users: [{ name: 'altcos', password_hash: '*' }] } }),
};

// Replace it with your own public key. Until then the synth fails.
const sshKey = SSH_KEY_PLACEHOLDER;

const time = new TimeSync({ servers: ['ntp1.example.org', 'ntp2.example.org'] });
const FLATCAR_IMAGE = 'https://stable.release.flatcar-linux.net/amd64-usr/4757.2.6/flatcar_production_qemu_image.img';

/** What depends on the operating system. */
const systems = {
  alt: {
    machines: {
      os: MachineOs.altContainer({ contains: { kubernetes: '1.36.8' } }),
      // Put in what `sha256sum images/k8s.qcow2` prints.
      image: { file: 'images/k8s.qcow2', sha256: '0'.repeat(64) },
      parts: [
        new LoginUser({ name: 'altcos', admin: true, sshAuthorizedKeys: [sshKey] }),
        noPassword,
        new SudoRules({ name: 'altcos', rules: [{ user: 'altcos', commands: 'ALL', noPassword: true }] }),
        time,
      ],
    },
    kubeadm: {
      kubernetesVersion: KubernetesVersion.of('1.36.8'),
      runtime: ContainerRuntime.crio({ storageDriver: 'btrfs' }),
    },
  },
  flatcar: {
    machines: {
      os: MachineOs.flatcar({ release: '4757.2.6' }),
      image: { url: FLATCAR_IMAGE, checksumsUrl: `${FLATCAR_IMAGE}.DIGESTS` },
      parts: [
        // Flatcar's own user, who can already use sudo without a password.
        new LoginUser({ name: 'core', sshAuthorizedKeys: [sshKey] }),
        time,
      ],
    },
    kubeadm: { kubernetesVersion: KubernetesVersion.of('1.36.8') },
  },
};

export const machines: LibvirtHostsProps = {
  ...systems[SYSTEM].machines,
  hypervisors: servers,
  bridge: 'br0',
  subnet: '10.150.0.0/24',
  gateway: '10.150.0.1',
  dns: ['10.150.0.1'],
  masters: { memory: 4096, cores: 2, addresses: ['10.150.0.161', '10.150.0.162', '10.150.0.163'] },
  workers: { memory: 6144, cores: 2, addresses: ['10.150.0.171', '10.150.0.172', '10.150.0.173'] },
};

/** Three masters and three workers in virtual machines, laid out as in ALT's guide to an HA cluster. */
export function program(app: ClusterApp, hosts = machines, secrets = '~/.kvorum/lab'): MultiMasterCluster {
  const cluster = new MultiMasterCluster(app, 'lab', {
    replicas: 3,
    infrastructure: new LibvirtHosts(hosts),
    distribution: new Kubeadm({
      ...systems[SYSTEM].kubeadm,
      phase: 'bootstrap',
      secrets: ClusterSecrets.fromDirectory(secrets),
      network: ClusterNetwork.flannel(),
    }),
    endpoint: new KeepalivedEndpoint({
      name: 'api.lab.internal',
      port: 8443,
      virtualIp: '10.150.0.160',
      on: balancers,
      ca: '/etc/haproxy/kubernetes-ca.crt',
    }),
  });
  if (hosts.os.variant !== 'flatcar') {
    Findings.of(cluster).acknowledge('KV5764', 'runbooks need sudo without a password, and altcos logs in only by key');
  }
  return cluster;
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
