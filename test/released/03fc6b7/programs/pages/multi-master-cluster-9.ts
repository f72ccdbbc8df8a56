// fails
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
const distribution = new Deckhouse({ release: DeckhouseRelease.V1_74 });
new MultiMasterCluster(app, 'prod', { replicas: '2+arbiter', distribution });
app.synth();
