// fails
import { ClusterApp, OutputFile, SecretValue } from 'kvorum';

const app = new ClusterApp();
const token = SecretValue.fromEnv('TOKEN');
new OutputFile(app, 'token', { path: 'token.txt', content: `token: ${token}\n` });
app.synth();
