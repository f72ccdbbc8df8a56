// fails
import { ClusterApp, OutputFile } from 'kvorum';

const app = new ClusterApp();
new OutputFile(app, 'a', { path: 'shop', content: 'a\n' });
new OutputFile(app, 'b', { path: 'shop/notes.txt', content: 'b\n' });
app.synth();
