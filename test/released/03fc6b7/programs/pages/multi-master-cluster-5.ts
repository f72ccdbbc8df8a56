import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const CLUSTERS = [
  { name: 'prod', replicas: 3, addresses: ['10.0.0.10', '10.0.0.11', '10.0.0.12'] },
  { name: 'test', replicas: 1, addresses: ['10.1.0.10'] },
] as const;

for (const { name, replicas, addresses } of CLUSTERS) {
  const app = new ClusterApp({ outdir: `out/${name}/dist`, lock: `${name}.lock.json` });
  new MultiMasterCluster(app, name, {
    replicas,
    distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium({ tunnelMode: 'VXLAN' }) }),
    infrastructure: new ExistingHosts({
      masters: addresses.map((address, i) => ({ name: `${name}-master-${i}`, address })),
    }),
  });
  app.synth();
}
