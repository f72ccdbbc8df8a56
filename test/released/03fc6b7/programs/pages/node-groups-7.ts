import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, NodeGroupConfiguration, StaticNodeGroup } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'nodes');
DeckhouseRelease.V1_76.setFor(chart);
new StaticNodeGroup(chart, 'database');
new NodeGroupConfiguration(chart, 'swappiness', {
  metadata: { name: 'database-swappiness.sh' },
  spec: {
    nodeGroups: ['database'],
    bundles: ['*'],
    weight: 50,
    content: '#!/bin/bash\nsysctl -w vm.swappiness=1\n',
  },
});
app.synth();
