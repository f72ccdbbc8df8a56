import { Chart } from 'cdk8s';
import { ClusterApp, FileContent, OutputFile } from 'kvorum';

const app = new ClusterApp();
const chart = new Chart(app, 'shop');
new OutputFile(chart, 'owner', { path: 'shop/owner.yaml', content: 'owner: shop team\n' });
new OutputFile(chart, 'list', {
  path: 'shop/charts.yaml',
  content: FileContent.lazy(() => app.charts.map((c) => `- ${c.node.id}\n`).join('')),
});
app.synth();
