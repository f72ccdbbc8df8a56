// The hosts of an inventory.
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const masters = [0, 1, 2].map((i) => ({ name: `m${i}`, address: `10.1.0.${10 + i}`, bootstrapped: i === 0 }));
const app = new ClusterApp();
new MultiMasterCluster(app, 'inv', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
  infrastructure: new ExistingHosts({ masters }),
});
app.synth();
