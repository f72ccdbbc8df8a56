// A kubeadm cluster with a master and two workers. `wish.json` has their labels and taints.
const { readFileSync } = require('node:fs');
const { ClusterApp, ExistingHosts, MultiMasterCluster, OutputFile } = require('kvorum');
const { NodeLocalEndpoint } = require('kvorum/balancer');
const k = require('kvorum/kubeadm');
const { MachineOs } = require('kvorum/machine');

const { m0, w0, w1, group = {}, mastersSchedulable } = JSON.parse(readFileSync('wish.json', 'utf8'));

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'toy', {
  replicas: 1,
  runbooks: false,
  distribution: new k.Kubeadm({
    kubernetesVersion: k.KubernetesVersion.of('1.34.3'),
    secrets: k.ClusterSecrets.fromDirectory('secrets'),
    network: k.ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }),
    mastersSchedulable,
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.debian({ release: '13' }),
    masters: [{ name: 'm0', address: '192.0.2.1', ...m0 }],
    workers: [
      { name: 'w0', address: '192.0.2.2', ...w0 },
      { name: 'w1', address: '192.0.2.3', group: 'gpu', ...w1 },
    ],
    groups: { gpu: group },
  }),
  endpoint: new NodeLocalEndpoint({ port: 8443 }),
});
new OutputFile(cluster, 'status', {
  path: 'toy/runbooks/status.sh',
  content: '#!/bin/sh\nexec ./step status\n',
  mode: 0o755,
});
app.synth();
