// dhctl in Yandex Cloud with an instance class and an autoscaled group.
import { ClusterApp, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease, DhctlYandexCloud, YandexInstanceClass } from 'kvorum/deckhouse';

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'cloud', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
  infrastructure: new DhctlYandexCloud({
    cloudID: 'b1g0example0cloud000', folderID: 'b1g0example0folder00',
    serviceAccountJSON: SecretValue.unsafePlainText('{"id":"x","service_account_id":"y","private_key":"z"}'),
    layout: 'Standard', prefix: 'cloud', nodeNetworkCIDR: '10.241.32.0/20',
    sshPublicKey: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFTHIhdBR+hO4szyahwdyen/5CysSTPVxcr2Vj1ziq5F ops@example',
    masters: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000' } },
  }),
});
const klass = new YandexInstanceClass(cluster, 'worker-class', { metadata: { name: 'worker' }, spec: { cores: 4, memory: 8192, diskType: 'network-ssd', diskSizeGB: 60 } });
cluster.deckhouse.addNodeGroup('worker', { instanceClass: klass, minPerZone: 1, maxPerZone: 3, zones: ['ru-central1-a'] });
app.synth();
