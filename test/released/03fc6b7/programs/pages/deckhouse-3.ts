import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_77 }),
  infrastructure: new ExistingHosts({ masters: [{ name: 'master-0', address: '10.0.0.10' }] }),
});
app.synth();
