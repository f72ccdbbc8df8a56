// fails
import { Chart } from 'cdk8s';
import { ClusterApp, SecretValue } from 'kvorum';
import { DeckhouseRelease, NodeSshAccess } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'racks');
const privateKey = SecretValue.fromFile('~/.config/yandex-cloud/key.json');
new NodeSshAccess(chart, 'racks', { user: 'ubuntu', privateKey, release: DeckhouseRelease.V1_76 });
app.synth();
