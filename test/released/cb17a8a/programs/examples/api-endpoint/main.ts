import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster } from 'kvorum';
import { BalancerHosts, KeepalivedEndpoint } from 'kvorum/balancer';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

/** Three hypervisors with a master on each. The hypervisors carry the address of the API. */
export function program(app: ClusterApp): MultiMasterCluster {
  const cluster = new MultiMasterCluster(app, 'lab', {
    replicas: 3,
    distribution: new Deckhouse({
      release: DeckhouseRelease.V1_76,
      cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
      deckhouse: { releaseChannel: 'Stable' },
    }),
    infrastructure: new ExistingHosts({
      masters: [
        { name: 'master01', address: '10.150.0.161', zone: 'node3' },
        { name: 'master02', address: '10.150.0.162', zone: 'node4' },
        { name: 'master03', address: '10.150.0.163', zone: 'node5' },
      ],
    }),
    endpoint: new KeepalivedEndpoint({
      name: 'api.lab.internal',
      virtualIp: '10.150.0.160',
      port: 8443,
      on: BalancerHosts.of([
        { name: 'node3', address: '10.150.0.3/24', interface: 'br0' },
        { name: 'node4', address: '10.150.0.4/24', interface: 'br0' },
        { name: 'node5', address: '10.150.0.5/24', interface: 'br0' },
      ]),
    }),
  });
  cluster.deckhouse.addNodeGroup('worker');
  Findings.of(cluster).acknowledge('KV6010', 'the CA comes into being with the cluster, after the balancer');
  return cluster;
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
