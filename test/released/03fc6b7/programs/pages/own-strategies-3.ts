// fails
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { EtcdConnection } from 'kvorum/etcd';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
  etcd: { external: new EtcdConnection({ endpoints: ['https://etcd.example.com:2379'] }) },
});
