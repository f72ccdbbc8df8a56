import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { BalancerHosts, KeepalivedEndpoint } from 'kvorum/balancer';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'lab', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium({ tunnelMode: 'VXLAN' }) }),
  infrastructure: new ExistingHosts({
    masters: [
      { name: 'master01', address: '10.150.0.161' },
      { name: 'master02', address: '10.150.0.162' },
      { name: 'master03', address: '10.150.0.163' },
    ],
  }),
  endpoint: new KeepalivedEndpoint({
    name: 'api.lab.internal',
    virtualIp: '10.150.0.160',
    port: 8443,
    ca: '/etc/haproxy/lab-ca.crt',
    on: BalancerHosts.of([
      { name: 'node3', address: '10.150.0.3/24', interface: 'br0' },
      { name: 'node4', address: '10.150.0.4/24', interface: 'br0' },
    ]),
  }),
});
app.synth();
