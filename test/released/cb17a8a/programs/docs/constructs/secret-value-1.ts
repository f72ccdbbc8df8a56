import { ClusterApp, OutputFile, SecretValue } from 'kvorum';

const app = new ClusterApp();
const password = SecretValue.fromEnv('SUDO_PASSWORD');
const login = SecretValue.combine([password], ([value]) => `password: ${value}\n`);
new OutputFile(app, 'login', { path: 'login.yaml', content: login });
app.synth();
