// fails
import { ClusterApp, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease, DhctlYandexCloud } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
  infrastructure: new DhctlYandexCloud({
    cloudID: 'b1g0example0cloud000',
    folderID: 'b1g0example0folder00',
    serviceAccountJSON: SecretValue.fromFile('~/.config/yandex-cloud/key.json'),
    sshPublicKey: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt ops@example.com',
    layout: 'WithNATInstance',
    nodeNetworkCIDR: '10.0.0.0/22',
    masters: {
      instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000', diskType: 'network-ssd-io-m3', diskSizeGB: 93 },
    },
  }),
});
app.synth();
