import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, NodeSshAccess, StaticNode, StaticNodeGroup } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'racks');
DeckhouseRelease.V1_76.setFor(chart);
new StaticNodeGroup(chart, 'worker', { count: 1 });
new StaticNode(chart, 'worker-0', {
  address: '10.0.0.20',
  group: 'worker',
  credentials: NodeSshAccess.fromName(chart, 'racks'),
  adopt: true,
});
app.synth();
