import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, KeepalivedEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { KernelParameters, MachineOs, TimeSync } from 'kvorum/machine';

const metrics = { 'bind-address': '0.0.0.0' };
const app = ClusterApp.forTesting();
new MultiMasterCluster(app, 'site', {
  replicas: 3,
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    phase: 'steady',
    secrets: ClusterSecrets.fromDirectory('~/.kvorum/site'),
    programs: KubernetesPrograms.inImage(),
    runtime: ContainerRuntime.containerd({ version: '2.1' }),
    network: ClusterNetwork.none({ podSubnet: '10.128.0.0/16' }),
    serviceSubnet: '10.96.0.0/16',
    kubeProxy: false,
    certSANs: ['k8s-api.tunnel.example.org'],
    kubelet: { protectKernelDefaults: true },
    extraArgs: { controllerManager: metrics, scheduler: metrics },
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.altContainer(),
    masters: [1, 2, 3].map((i) => ({ name: `cp-${i}`, address: `192.168.18.1${i}` })),
    workers: [1, 2, 3].map((i) => ({ name: `wk-${i}`, address: `192.168.18.2${i}` })),
    parts: [
      new TimeSync({ servers: ['ntp.example.org'] }),
      new KernelParameters({ parameters: { 'net.ipv4.conf.*.rp_filter': 0, 'net.bridge.bridge-nf-call-ip6tables': 1 } }),
    ],
  }),
  endpoint: new KeepalivedEndpoint({
    name: 'api.site.internal',
    port: 8443,
    virtualIp: '192.168.18.100',
    on: 'masters',
    interface: 'ens19',
    subnet: '192.168.18.0/24',
    ca: Kubeadm.CA_FILE,
    programs: BalancerPrograms.inImage(),
  }),
});
app.synth();
