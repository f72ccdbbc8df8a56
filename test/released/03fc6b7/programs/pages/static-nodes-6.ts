// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, ExistingObjects, NodeSshAccess, StaticNode } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'racks');
DeckhouseRelease.V1_76.setFor(chart);
ExistingObjects.of(chart).addNodeAddress('10.0.0.20');
const credentials = NodeSshAccess.fromName(chart, 'racks');
new StaticNode(chart, 'worker-0', { address: '10.0.0.20', group: 'worker', credentials });
new StaticNode(chart, 'worker-1', { address: '10.0.0.21', group: 'worker', credentials });
new StaticNode(chart, 'worker-2', { address: '10.0.0.21', group: 'worker', credentials });
app.synth();
