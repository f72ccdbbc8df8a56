// fails
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
const distribution = new Deckhouse({ release: DeckhouseRelease.V1_76 });
new MultiMasterCluster(app, 'prod', { replicas: 3, distribution });
new MultiMasterCluster(app, 'test', { replicas: 1, distribution });
