import { Chart } from 'cdk8s';
import { ClusterApp, OutputFile, SecretValue } from 'kvorum';
import { DeckhouseRelease, NodeSshAccess } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'nodes');
DeckhouseRelease.V1_76.setFor(chart);
const privateKey = SecretValue.fromFile('~/.ssh/id_ed25519');
const password = SecretValue.fromEnv('SUDO_PASSWORD');
new NodeSshAccess(chart, 'access', { user: 'ubuntu', privateKey, sudoPassword: password });

const login = SecretValue.combine([password], ([value]) => `login: ubuntu\npassword: ${value}\n`);
new OutputFile(chart, 'login', { path: 'nodes/login.yaml', content: login });
app.synth();
