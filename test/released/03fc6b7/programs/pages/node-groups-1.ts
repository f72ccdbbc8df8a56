import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
});
Findings.of(cluster).acknowledge('KV2501', 'the hosts are kept by the data centre team');
cluster.deckhouse.addNodeGroup('database', {
  labels: { 'example.com/tier': 'database' },
  taints: [{ key: 'example.com/database', effect: 'NoExecute' }],
});
app.synth();
