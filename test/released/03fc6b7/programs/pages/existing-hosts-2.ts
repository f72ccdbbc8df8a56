import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium({ tunnelMode: 'VXLAN' }) }),
  infrastructure: new ExistingHosts({
    masters: [{ name: 'master-0', address: '10.0.0.10' }],
    workers: [{ name: 'frontend-0', address: '10.0.0.30', group: 'frontend' }],
    groups: {
      frontend: {
        labels: { 'node-role.deckhouse.io/frontend': '' },
        taints: [{ key: 'dedicated.deckhouse.io', value: 'frontend', effect: 'NoExecute' }],
      },
    },
    installerSsh: { user: 'admin', privateKey: SecretValue.fromFile('~/.ssh/id_ed25519') },
    ssh: { user: 'caps', privateKey: SecretValue.fromFile('~/.ssh/caps') },
  }),
});
app.synth();
