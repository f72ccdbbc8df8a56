// fails
import { App, Chart } from 'cdk8s';
import { SecretValue } from 'kvorum';
import { DeckhouseRelease, NodeSshAccess } from 'kvorum/deckhouse';

const app = new App();
const chart = new Chart(app, 'nodes');
DeckhouseRelease.V1_76.setFor(chart);
new NodeSshAccess(chart, 'access', { user: 'ubuntu', privateKey: SecretValue.fromEnv('SSH_KEY') });
app.synth();
