import { JsonPatch } from 'cdk8s';
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { DeckhouseRelease, Deckhouse } from 'kvorum/deckhouse';

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
});
cluster.deckhouse.masterNodeGroup.resource.addJsonPatch(JsonPatch.add('/spec/update', { maxConcurrent: 1 }));
cluster.deckhouse.addNodeGroup('worker', { labels: { 'example.com/tier': 'web' } });
app.synth();
