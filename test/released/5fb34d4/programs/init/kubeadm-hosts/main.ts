import { ClusterApp } from 'kvorum';

import { cluster } from './cluster.js';

// A preview needs no secret: placeholders take their places, and it has a folder of its own.
const preview = {
  outdir: 'preview/dist',
  kvorumOutdir: 'preview/kvorum.out',
  terraformOutdir: 'preview/cdktf.out',
  lock: 'kvorum.lock.json',
};
const app = process.argv.includes('--preview') ? ClusterApp.forTesting(preview) : new ClusterApp();
cluster(app);
app.synth();
