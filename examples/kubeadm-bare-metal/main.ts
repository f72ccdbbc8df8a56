import { ClusterApp, ExistingHosts, MultiMasterCluster, SSH_KEY_PLACEHOLDER } from 'kvorum';
import { NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import { BlockDevice, DataDisk, Hostname, HostNetwork, LoginUser, MachineOs, TimeSync } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';

// Replace it with your own public key. Until then the synth fails.
const SSH_KEY: string = SSH_KEY_PLACEHOLDER;

const masters = [
  { name: 'master01', address: '10.150.0.161', mac: '52:54:00:96:00:a1' },
  { name: 'master02', address: '10.150.0.162', mac: '52:54:00:96:00:a2' },
  { name: 'master03', address: '10.150.0.163', mac: '52:54:00:96:00:a3' },
];
const workers = [
  { name: 'worker01', address: '10.150.0.171', mac: '52:54:00:96:00:b1' },
  { name: 'worker02', address: '10.150.0.172', mac: '52:54:00:96:00:b2' },
  { name: 'worker03', address: '10.150.0.173', mac: '52:54:00:96:00:b3' },
];

/** The parts of every machine, in addition to those of the cluster. */
function everyMachine(sshKey: string): readonly IMachinePart[] {
  return [
    new Hostname(),
    // Flatcar's own user, who can already use sudo without a password.
    new LoginUser({ name: 'core', sshAuthorizedKeys: [sshKey] }),
    new TimeSync({ servers: ['ntp1.example.org', 'ntp2.example.org'] }),
  ];
}

/** The disk for images and containers. */
function containerDisk(): IMachinePart {
  return new DataDisk({
    name: 'containers',
    device: BlockDevice.byId('virtio-containers'),
    format: 'xfs',
    mountPoint: '/var/lib/containerd',
    neededBy: ['containerd.service', 'kubelet.service'],
  });
}

/** Three masters and three workers that boot the public Flatcar image and form a cluster. */
export function program(app: ClusterApp, sshKey = SSH_KEY): MultiMasterCluster {
  const disk = containerDisk();
  const withNetwork = ({ name, address, mac }: (typeof masters)[number]) => ({
    name,
    address,
    parts: [new HostNetwork({ mac, addresses: [`${address}/24`], gateway: '10.150.0.1', dns: ['10.150.0.1'] }), disk],
  });
  return new MultiMasterCluster(app, 'lab', {
    replicas: 3,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.8'),
      phase: 'bootstrap',
      secrets: ClusterSecrets.fromDirectory('~/.kvorum/lab'),
      network: ClusterNetwork.flannel(),
    }),
    infrastructure: new ExistingHosts({
      os: MachineOs.flatcar({ release: '4757.2.6' }),
      platform: 'qemu',
      parts: everyMachine(sshKey),
      masters: masters.map(withNetwork),
      workers: workers.map(withNetwork),
    }),
    // Each host reaches the API through its own balancer. Clients use the virtual IP, which moves between the masters.
    endpoint: new NodeLocalEndpoint({ port: 7445, public: { virtualIp: '10.150.0.160', subnet: '10.150.0.0/24' } }),
  });
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
