import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3, // 2 or 4 does not compile
  distribution: new Deckhouse({
    release: DeckhouseRelease.V1_76,
    cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
    deckhouse: { releaseChannel: 'Stable' },
  }),
  infrastructure: new ExistingHosts({
    masters: [
      { name: 'master-0', address: '10.0.0.10' },
      { name: 'master-1', address: '10.0.0.11' },
      { name: 'master-2', address: '10.0.0.12' },
    ],
    workers: [{ name: 'worker-0', address: '10.0.0.20' }],
    ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile('~/.ssh/id_ed25519') },
  }),
});
app.synth();
