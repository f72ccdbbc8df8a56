import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'prod', { replicas: 3 });
Findings.of(cluster).acknowledge('KV2501', 'a cluster that exists; the data centre team keeps its hosts');
app.synth();
