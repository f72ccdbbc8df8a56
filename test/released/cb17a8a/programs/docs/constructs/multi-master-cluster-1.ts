import { JsonPatch } from 'cdk8s';
import { ClusterApp, MultiMasterCluster } from 'kvorum';

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'prod', { replicas: 3 });
cluster.deckhouse.addNodeGroup('worker', { labels: { 'example.com/tier': 'web' } });
cluster.deckhouse.masterNodeGroup.resource.addJsonPatch(JsonPatch.add('/spec/update', { maxConcurrent: 1 }));
app.synth();
