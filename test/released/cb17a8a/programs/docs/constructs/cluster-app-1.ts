import { Chart } from 'cdk8s';
import { ClusterApp, OutputFile } from 'kvorum';

const app = new ClusterApp();
const chart = new Chart(app, 'shop');
new OutputFile(chart, 'owner', { path: 'shop/owner.yaml', content: 'owner: shop team\n' });
app.synth();
