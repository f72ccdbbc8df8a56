// fails
import { App, Chart } from 'cdk8s';
import { DeckhouseRelease, NodeGroup } from 'kvorum/deckhouse';

const app = new App();
const chart = new Chart(app, 'nodes');
DeckhouseRelease.V1_76.setFor(chart);
new NodeGroup(chart, 'master', {
  metadata: { name: 'master' },
  spec: { nodeType: 'Static', disruptions: { approvalMode: 'Automatic' } },
});
app.synth();
