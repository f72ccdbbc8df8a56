// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, NodeSshAccess, StaticNode, StaticNodeGroup } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'racks');
DeckhouseRelease.V1_76.setFor(chart);
const credentials = NodeSshAccess.fromName(chart, 'racks');
const labelSelector = { matchLabels: { rack: 'a' } };
new StaticNodeGroup(chart, 'worker', { count: 1, labelSelector });
new StaticNodeGroup(chart, 'frontend', { count: 2, labelSelector });
new StaticNode(chart, 'a-0', { address: '10.0.0.20', labels: { rack: 'a' }, credentials });
app.synth();
