import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, KeepalivedEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import { MachineOs, TimeSync } from 'kvorum/machine';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  infrastructure: new LibvirtHosts({
    os: MachineOs.altContainer(),
    image: { file: 'images/k8s.qcow2', sha256: '0'.repeat(64) }, // what sha256sum prints
    hypervisors: [3, 4, 5].map((i) => ({ name: `node${i}`, uri: `qemu+ssh://root@10.150.0.${i}/system` })),
    bridge: 'br0',
    subnet: '10.150.0.0/24',
    gateway: '10.150.0.1',
    dns: ['10.150.0.1'],
    masters: { memory: 4096, cores: 2, addresses: ['10.150.0.161', '10.150.0.162', '10.150.0.163'] },
    parts: [new TimeSync({ servers: ['ntp.example.org'] })],
  }),
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    phase: 'bootstrap',
    secrets: ClusterSecrets.fromDirectory('~/.kvorum/prod'),
    programs: KubernetesPrograms.inImage(),
    runtime: ContainerRuntime.crio(),
    network: ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }),
  }),
  endpoint: new KeepalivedEndpoint({
    name: 'api.prod.example.org',
    port: 8443,
    ca: Kubeadm.CA_FILE,
    on: 'masters',
    virtualIp: '10.150.0.160',
    interface: LibvirtHosts.INTERFACE,
    subnet: '10.150.0.0/24',
    programs: BalancerPrograms.inImage(),
  }),
});
app.synth();
