// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, NodeGroupConfiguration } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'nodes');
new NodeGroupConfiguration(chart, 'step', {
  metadata: { name: 'step.sh' },
  release: DeckhouseRelease.V1_76,
  spec: { nodeGroups: ['databse'], bundles: ['*', 'debian'], content: '' },
});
app.synth();
