import { Chart } from 'cdk8s';
import { ClusterApp, SecretValue } from 'kvorum';
import { DeckhouseRelease, NodeSshAccess, StaticNode, StaticNodeGroup } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'racks');
DeckhouseRelease.V1_76.setFor(chart);
const credentials = new NodeSshAccess(chart, 'racks', { user: 'ubuntu', privateKey: SecretValue.fromFile('~/.ssh/id_ed25519') });
new StaticNodeGroup(chart, 'worker', { count: 1 });
new StaticNode(chart, 'worker-0', { address: '10.0.0.20', group: 'worker', credentials });
app.synth();
