import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
});
Findings.of(cluster).acknowledge('KV2501', 'a cluster that exists');
Findings.of(cluster).acknowledge('KV3102', 'nine masters, decided in March');
app.synth();
