import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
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
import {
  BlockDevice,
  DataDisk,
  Hostname,
  HostNetwork,
  LoginUser,
  MachineOs,
  SudoRules,
  TimeSync,
} from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';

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

/** The API by its name: each host reaches it over its own balancer, people over the address that moves between the masters. */
const api = { name: 'api.lab.internal', port: 8443, ca: Kubeadm.CA_FILE };

/** What every machine has, beside what its cluster needs. */
function everyMachine(): readonly IMachinePart[] {
  return [
    new Hostname(),
    new LoginUser({
      name: 'altcos',
      admin: true,
      sshAuthorizedKeys: [
        'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFTHIhdBR+hO4szyahwdyen/5CysSTPVxcr2Vj1ziq5F altcos@admin',
      ],
      passwordHash: SecretValue.fromEnv('ALTCOS_PASSWORD_HASH'),
    }),
    new SudoRules({ name: 'altcos', rules: [{ user: 'altcos', commands: 'ALL', noPassword: true }] }),
    new TimeSync({ servers: ['ntp1.example.org', 'ntp2.example.org'] }),
  ];
}

/** The disk on which images and containers lie. */
function containerDisk(): IMachinePart {
  return new DataDisk({
    name: 'containers',
    device: BlockDevice.byId('virtio-containers'),
    format: 'xfs',
    mountPoint: '/var/mnt/containers',
    bindings: [{ from: 'containers', to: '/var/lib/containers' }],
    neededBy: ['crio.service', 'kubelet.service'],
  });
}

/** Three masters and three workers that form a cluster by themselves. */
export function program(app: ClusterApp): MultiMasterCluster {
  const disk = containerDisk();
  const withNetwork = ({ name, address, mac }: (typeof masters)[number]) => ({
    name,
    address,
    parts: [new HostNetwork({ mac, addresses: [`${address}/24`], gateway: '10.150.0.1', dns: ['10.150.0.1'] }), disk],
  });
  const programs = BalancerPrograms.inImage();
  const cluster = new MultiMasterCluster(app, 'lab', {
    replicas: 3,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      phase: 'bootstrap',
      secrets: ClusterSecrets.fromDirectory('~/.kvorum/lab'),
      programs: KubernetesPrograms.inImage(),
      runtime: ContainerRuntime.crio(),
      network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
    }),
    infrastructure: new ExistingHosts({
      os: MachineOs.altContainer(),
      platform: 'qemu',
      parts: everyMachine(),
      masters: masters.map(withNetwork),
      workers: workers.map(withNetwork),
    }),
    endpoint: new NodeLocalEndpoint({
      ...api,
      programs,
      public: new KeepalivedEndpoint({
        ...api,
        virtualIp: '10.150.0.160',
        on: 'masters',
        interface: 'eth0',
        subnet: '10.150.0.0/24',
      }),
    }),
    audit: AuditPolicy.recommended(),
  });
  Findings.of(cluster).acknowledge('KV5764', 'runbooks need sudo without a password');
  return cluster;
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
