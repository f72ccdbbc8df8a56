// fails
import { ClusterApp, FileContent, OutputFile } from 'kvorum';

const app = new ClusterApp();
const content = FileContent.lazy(() => {
  throw new Error('the list of owners is empty');
});
new OutputFile(app, 'owners', { path: 'owners.txt', content });
app.synth();
