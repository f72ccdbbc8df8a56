import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium({ tunnelMode: 'VXLAN' }) }),
  infrastructure: new ExistingHosts({
    masters: [
      { name: 'master-0', address: '10.0.0.10', zone: 'rack-a' },
      { name: 'master-1', address: '10.0.0.11', zone: 'rack-a' },
      { name: 'master-2', address: '10.0.0.12', zone: 'rack-b' },
    ],
  }),
});
app.synth();
