// A kubeadm cluster with a Pod network and a nested chart. `wish.json` has what the tests edit.
const { readFileSync } = require('node:fs');
const { ApiObject, Chart, Include } = require('cdk8s');
const { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue, SopsEncryption } = require('kvorum');
const { BalancerPrograms, NodeLocalEndpoint } = require('kvorum/balancer');
const k = require('kvorum/kubeadm');
const { MachineOs } = require('kvorum/machine');

const wish = JSON.parse(readFileSync('wish.json', 'utf8'));
const { flannel, network, recipients, maps = {}, secrets = [], objects = [], includes = [], isBare } = wish;

const digestKey = SecretValue.unsafePlainText('k'.repeat(32));
const app = new ClusterApp(recipients ? { encryption: new SopsEncryption({ recipients, digestKey }) } : {});
const cluster = new MultiMasterCluster(app, 'toy', {
  replicas: 1,
  runbooks: false,
  distribution: new k.Kubeadm({
    kubernetesVersion: k.KubernetesVersion.of('1.34.3'),
    secrets: k.ClusterSecrets.fromDirectory('secrets'),
    programs: k.KubernetesPrograms.release(),
    runtime: k.ContainerRuntime.containerdPackage(),
    network: network
      ? k.ClusterNetwork.manifest(network, { podSubnet: '10.244.0.0/16' })
      : k.ClusterNetwork.flannel(flannel),
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.debian({ release: '13' }),
    masters: [{ name: 'm0', address: '192.0.2.1' }],
  }),
  endpoint: new NodeLocalEndpoint({
    name: 'api.toy.internal',
    port: 8443,
    ca: k.Kubeadm.CA_FILE,
    programs: BalancerPrograms.packages(),
  }),
});
const chart = new Chart(cluster, 'add-on');
const add = (kind, name, more) =>
  new ApiObject(chart, name, {
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace: isBare ? undefined : 'default' },
    ...more,
  });
for (const [name, value] of Object.entries(maps)) add('ConfigMap', name, { data: { value } });
for (const name of secrets) add('Secret', name, { stringData: { word: SecretValue.fromEnv('WORD') } });
objects.forEach((object, i) => new ApiObject(chart, `object-${i}`, object));
includes.forEach((url, i) => new Include(chart, `include-${i}`, { url }));
app.synth();
