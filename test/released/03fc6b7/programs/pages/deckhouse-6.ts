// fails
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  distribution: new Deckhouse({
    release: DeckhouseRelease.V1_76,
    install: { podSubnetCIDR: '10.222.0.0/15' },
    internalNetworkCIDRs: ['10.0.0.0/24'],
  }),
  infrastructure: new ExistingHosts({ masters: [{ name: 'master-0', address: '10.0.0.10' }] }),
});
app.synth();
