import { App, Chart } from 'cdk8s';
import { OutputFile, OutputFiles } from 'kvorum';

const app = new App();
const chart = new Chart(app, 'shop');
new OutputFile(chart, 'notes', { path: 'shop/notes.txt', content: 'owner: shop team\n' });
app.synth();
OutputFiles.write(app, 'kvorum.out');
