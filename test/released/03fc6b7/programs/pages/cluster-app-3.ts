import { strict as assert } from 'node:assert';
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = ClusterApp.forTesting();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
});
const manifest = app.render().find((file) => file.path === 'prod.k8s.yaml');
assert.match(String(manifest?.text), /highAvailability: true/);
