// fails
import { ClusterApp, OutputFile, SecretValue } from 'kvorum';

const app = new ClusterApp();
new OutputFile(app, 'token', { path: 'token.txt', content: SecretValue.fromEnv('TOKEN'), mode: 0o644 });
app.synth();
