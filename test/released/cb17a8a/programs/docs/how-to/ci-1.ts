import { ClusterApp } from 'kvorum';

const preview = { outdir: 'preview/dist', kvorumOutdir: 'preview/kvorum.out', lock: 'kvorum.lock.json' };
const app = process.argv.includes('--preview') ? ClusterApp.forTesting(preview) : new ClusterApp();
app.synth();
