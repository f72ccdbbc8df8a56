import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue, SopsEncryption } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp({
  encryption: new SopsEncryption({
    recipients: ['age1ns24yl7zsqevp39fpttr49v6lyzd9lyepeqz9vy060ds5qdmacrs00nlg4'],
    digestKey: SecretValue.fromEnv('DIGEST_KEY'),
  }),
});
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium({ tunnelMode: 'VXLAN' }) }),
  infrastructure: new ExistingHosts({
    masters: [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` })),
    ssh: { user: 'ubuntu', privateKey: SecretValue.fromCommand(['vault', 'kv', 'get', '-field=key', 'secret/ssh']) },
  }),
});
app.synth();
