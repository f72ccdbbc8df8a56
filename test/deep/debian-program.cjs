// The program of DebianSite, which copies it to the operator's folder, and writes settings.json next to it.
const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('kvorum');
const { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } = require('kvorum/balancer');
const kubeadm = require('kvorum/kubeadm');
const { MachineOs } = require('kvorum/machine');

const settings = require('./settings.json');

const { masters, workers, prefix, stats } = settings;
const programs = BalancerPrograms.packages();
const api = { name: 'api.lab.internal', port: 8443, ca: kubeadm.Kubeadm.CA_FILE, programs, stats };
const place = { on: 'masters', interface: 'eth0', subnet: `${prefix}.0/24`, virtualIp: `${prefix}.100` };
const app = new ClusterApp();
new MultiMasterCluster(app, 'lab', {
  replicas: masters.length,
  distribution: new kubeadm.Kubeadm({
    kubernetesVersion: kubeadm.KubernetesVersion.of(settings.release),
    secrets: kubeadm.ClusterSecrets.fromDirectory('secrets'),
    programs: kubeadm.KubernetesPrograms.release({ mirror: settings.releaseMirror, amd64: settings.checksums }),
    runtime: kubeadm.ContainerRuntime.containerdPackage({ mirrors: settings.registryMirrors }),
    network: kubeadm.ClusterNetwork.flannel(),
    ...settings.kubeadm,
  }),
  infrastructure: new ExistingHosts({ os: MachineOs.debian({ release: '13' }), masters, workers }),
  endpoint: new NodeLocalEndpoint({ ...api, public: new KeepalivedEndpoint({ ...api, ...place }) }),
});
app.synth();
