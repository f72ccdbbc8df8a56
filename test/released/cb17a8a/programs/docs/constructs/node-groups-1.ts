import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { CloudEphemeralNodeGroup, DeckhouseRelease, NodeGroupConfiguration, YandexInstanceClass } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'nodes');
DeckhouseRelease.V1_76.setFor(chart);
const instanceClass = new YandexInstanceClass(chart, 'class', {
  metadata: { name: 'worker' },
  spec: { cores: 4, memory: 8192, diskType: 'network-ssd', diskSizeGB: 60 },
});
new CloudEphemeralNodeGroup(chart, 'worker', { instanceClass, minPerZone: 1, maxPerZone: 3 });
new NodeGroupConfiguration(chart, 'swappiness', {
  metadata: { name: 'swappiness.sh' },
  spec: { nodeGroups: ['worker'], bundles: ['*'], content: '#!/bin/bash\nsysctl -w vm.swappiness=1\n' },
});
app.synth();
