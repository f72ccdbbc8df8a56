import { ApiObject, Chart } from 'cdk8s';
import { ClusterApp, OutputFile } from 'kvorum';

const app = new ClusterApp();
const chart = new Chart(app, 'shop');
new ApiObject(chart, 'settings', {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'settings', namespace: 'shop' },
  data: { mode: 'production' },
});
new OutputFile(chart, 'notes', { path: 'shop/notes.txt', content: 'Ask the shop team first.\n' });
app.synth();
