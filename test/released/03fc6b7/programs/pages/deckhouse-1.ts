import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  distribution: new Deckhouse({
    release: DeckhouseRelease.V1_76,
    cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
    global: { modules: { publicDomainTemplate: '%s.apps.example.com' } },
    controlPlaneManager: { apiserver: { certSANs: ['api.example.com'] } },
    masters: { schedulable: true },
    install: { podSubnetCIDR: '10.112.0.0/16' },
  }),
  infrastructure: new ExistingHosts({ masters: [{ name: 'master-0', address: '10.0.0.10' }] }),
});
app.synth();
