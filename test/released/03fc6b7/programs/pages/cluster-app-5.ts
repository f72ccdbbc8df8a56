// fails
import { ApiObject, Chart } from 'cdk8s';
import { ClusterApp, OutputFile } from 'kvorum';

const app = new ClusterApp();
const chart = new Chart(app, 'shop');
const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } };
new ApiObject(chart, 'first', settings);
new ApiObject(chart, 'second', settings);
new OutputFile(chart, 'notes', { path: 'notes.txt', content: 'a\n' });
new OutputFile(chart, 'more-notes', { path: 'Notes.txt', content: 'b\n' });
app.synth();
