// A cluster without a distribution, in output folders of its own.
import { ClusterApp, MultiMasterCluster } from 'kvorum';

const app = new ClusterApp({ outdir: 'out/dist', kvorumOutdir: 'out/files' });
new MultiMasterCluster(app, 'a', { replicas: 1 });
app.synth();
