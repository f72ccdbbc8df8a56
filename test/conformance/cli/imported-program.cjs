// A kubeadm cluster with imported manifests. `wish.json` has what the tests edit.
const { readFileSync } = require('node:fs');
const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('kvorum');
const { Manifests } = require('kvorum/existing');
const { ExistingKubeadm, KubernetesVersion } = require('kvorum/kubeadm');

const { maps, etcd, localEtcd } = JSON.parse(readFileSync('wish.json', 'utf8'));

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'toy', {
  replicas: 1,
  runbooks: false,
  etcd,
  distribution: new ExistingKubeadm({
    kubernetesVersion: KubernetesVersion.of('1.34.3'),
    controlPlaneEndpoint: 'kubernetes:6443',
    localEtcd,
    toolImage: etcd && 'example.com/curl:8.10.1',
  }),
  infrastructure: new ExistingHosts({ masters: [{ name: 'm0', address: '192.0.2.1' }] }),
});
const documents = Object.entries(maps).map(
  ([name, value]) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata: { value: ${value} }\n`,
);
Manifests.fromYaml(cluster, 'workloads', documents.join('---\n'));
app.synth();
