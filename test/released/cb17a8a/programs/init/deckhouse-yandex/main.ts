// This import comes first, because it speeds up the others.
import './compile-cache.js';

import { ClusterApp } from 'kvorum';

import { cluster } from './cluster.js';

// A preview needs no secrets: it contains placeholders, and is written to a separate folder.
const preview = {
  outdir: 'preview/dist',
  kvorumOutdir: 'preview/kvorum.out',
  terraformOutdir: 'preview/cdktf.out',
  lock: 'kvorum.lock.json',
};
const app = process.argv.includes('--preview') ? ClusterApp.forTesting(preview) : new ClusterApp();
cluster(app);
app.synth();
