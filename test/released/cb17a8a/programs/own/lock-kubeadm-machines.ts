// kubeadm on machines that the library creates: the tracked options of libvirt and of Yandex Cloud.
import { S3Backend } from 'cdktf';
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import type { IInfrastructure } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import { MachineOs, TimeSync } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

const app = new ClusterApp();
Findings.of(app).acknowledge('KV1509', 'each file is applied to its own cluster');
const system = { os: MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true } }), parts: [new TimeSync({ servers: ['ntp.example.org'] })] };

function addCluster(name: string, infrastructure: IInfrastructure): void {
  new MultiMasterCluster(app, name, {
    replicas: 1,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.34.3'),
      phase: 'steady',
      secrets: ClusterSecrets.fromDirectory(`secrets/${name}`),
      programs: KubernetesPrograms.inImage(),
      runtime: ContainerRuntime.crio(),
      network: ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }),
    }),
    infrastructure,
    endpoint: new NodeLocalEndpoint({ name: `api.${name}.example.org`, port: 8443, ca: Kubeadm.CA_FILE, programs: BalancerPrograms.inImage() }),
  });
}

addCluster(
  'lab',
  new LibvirtHosts({
    ...system,
    hypervisors: [{ name: 'node1', uri: 'qemu+ssh://root@10.150.0.3/system', uplink: 'eno1' }],
    image: { file: 'images/k8s.qcow2', sha256: 'ab'.repeat(32) },
    prefix: 'k8s',
    pool: { name: 'fast', path: '/data/images' },
    fwCfgName: 'opt/org.example/config',
    domainType: 'qemu',
    machine: 'pc',
    cpu: 'host-model',
    autostart: false,
    bridge: 'br0',
    subnet: '10.150.0.0/24',
    gateway: '10.150.0.1',
    dns: ['10.150.0.1'],
    masters: { memory: 4096, cores: 2, addresses: ['10.150.0.161'], rootDiskSize: 30, etcdDiskSize: 10 },
    workers: { memory: 4096, cores: 2, addresses: ['10.150.0.171'], containerDiskSize: 50, extraDisks: { data: 100 } },
    replacing: 'worker01',
    retired: ['worker02'],
  }),
);
addCluster(
  'cloud',
  new YandexCloud({
    ...system,
    folderId: 'b1g4c2a3g6vkffp3qacq',
    imageId: 'fd8k5kam36qhmnojj8je',
    labels: { env: 'prod' },
    network: { cidr: '10.10.0.0/16' },
    zones: ['ru-central1-a'],
    apiClients: ['203.0.113.0/24'],
    sshClients: ['203.0.113.0/24'],
    publicApi: true,
    backend: (stack) => new S3Backend(stack, { bucket: 'state', region: 'ru-central1', key: `${stack.node.id}.tfstate` }),
    masters: { cores: 4, memory: 8, platform: 'standard-v2', bootDiskSize: 40, etcdDiskSize: 40, diskType: 'network-ssd' },
    workers: {
      count: 1,
      cores: 4,
      memory: 8,
      coreFraction: 50,
      preemptible: true,
      publicAddresses: true,
      serviceAccountId: 'aje0example0account0',
      balancer: { clients: ['0.0.0.0/0'], ports: [{ port: 443, targetPort: 30443 }] },
    },
  }),
);
Findings.of(app).acknowledge('KV7124', 'kvorum apply erases the configs after each join');
app.synth();
