// The cluster of the plain script's program, on Debian. MIRRORS has the lab's release mirror and registry mirrors, as JSON.
const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('kvorum');
const { AuditPolicy } = require('kvorum/audit');
const { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } = require('kvorum/balancer');
const kubeadm = require('kvorum/kubeadm');
const { MachineOs } = require('kvorum/machine');

const [mirror, mirrors] = JSON.parse(process.env.MIRRORS);
const api = {
  name: 'api.stock.internal',
  port: 8443,
  ca: kubeadm.Kubeadm.CA_FILE,
  programs: BalancerPrograms.packages(),
};
const place = { on: 'masters', interface: 'eth0', subnet: '10.77.0.0/24', virtualIp: '10.77.0.100' };
const app = new ClusterApp();
new MultiMasterCluster(app, 'stock', {
  replicas: 3,
  audit: AuditPolicy.recommended(),
  distribution: new kubeadm.Kubeadm({
    kubernetesVersion: kubeadm.KubernetesVersion.of('1.34.3'),
    secrets: kubeadm.ClusterSecrets.fromDirectory('secrets'),
    programs: kubeadm.KubernetesPrograms.release({ mirror }),
    runtime: kubeadm.ContainerRuntime.containerdPackage({ mirrors }),
    network: kubeadm.ClusterNetwork.flannel(),
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.debian({ release: '13' }),
    masters: [1, 2, 3].map((i) => ({ name: `m${i}`, address: `10.77.0.1${i}` })),
    workers: [{ name: 'w1', address: '10.77.0.21' }],
  }),
  endpoint: new NodeLocalEndpoint({ ...api, public: new KeepalivedEndpoint({ ...api, ...place }) }),
});
app.synth();
