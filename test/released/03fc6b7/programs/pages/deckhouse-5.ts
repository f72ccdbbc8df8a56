// fails
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

new MultiMasterCluster(new ClusterApp(), 'prod', {
  replicas: 3,
  distribution: new Deckhouse({
    release: DeckhouseRelease.V1_76,
    controlPlaneManager: { etcd: { defrag: { enabled: true } } },
  }),
});
