// fails
import { ApiObject, Chart } from 'cdk8s';
import { ClusterApp, SecretValue } from 'kvorum';

const app = new ClusterApp();
const chart = new Chart(app, 'shop');
const token = SecretValue.fromEnv('TOKEN');
new ApiObject(chart, 'settings', {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'settings', annotations: { token: token as unknown as string } },
});
app.synth();
