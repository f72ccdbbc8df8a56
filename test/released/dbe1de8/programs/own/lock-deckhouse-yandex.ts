// Deckhouse in Yandex Cloud: the tracked options of dhctl's machines, networks and instance classes.
import { ClusterApp, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease, DhctlYandexCloud, NodeGroup, YandexInstanceClass } from 'kvorum/deckhouse';

const account = {
  cloudID: 'b1g0example0cloud000',
  folderID: 'b1g0example0folder00',
  serviceAccountJSON: SecretValue.fromEnv('SERVICE_ACCOUNT'),
  sshPublicKey: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt ops@example.com',
  nodeNetworkCIDR: '10.0.0.0/22',
};
const machine = { cores: 4, memory: 8192, imageID: 'fd80example0image000' };
const tuned = {
  ...machine,
  platform: 'standard-v3',
  diskSizeGB: 93,
  diskType: 'network-ssd-io-m3',
  externalIPAddresses: ['Auto'],
  externalSubnetIDs: ['e9b0example0subnet01'],
  additionalLabels: { team: 'platform' },
  networkType: 'SoftwareAccelerated',
} as const;

const app = new ClusterApp();
Findings.of(app).acknowledge('KV1509', 'each file is applied to its own cluster');
const cluster = new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  distribution: new Deckhouse({ release: DeckhouseRelease.of('1.78') }),
  infrastructure: new DhctlYandexCloud({
    migrated: false,
    ...account,
    layout: 'WithNATInstance',
    prefix: 'prod',
    zones: ['ru-central1-a', 'ru-central1-d'],
    labels: { env: 'prod' },
    dhcpOptions: { domainName: 'example.org', domainNameServers: ['10.0.0.2'] },
    withNATInstance: {
      internalSubnetCIDR: '10.1.0.0/24',
      externalSubnetID: 'e9b0example0subnet02',
      natInstanceExternalAddress: '203.0.113.10',
      natInstanceInternalAddress: '10.1.0.10',
      exporterAPIKey: 'Auto',
      natInstanceResources: { cores: 4, memory: 4096, platform: 'standard-v3' },
    },
    masters: { zones: ['ru-central1-a'], instanceClass: { ...tuned, etcdDiskSizeGb: 93 } },
    nodeGroups: [
      {
        name: 'system',
        replicas: 1,
        zones: ['ru-central1-d'],
        instanceClass: { ...tuned, coreFraction: 50 },
        nodeTemplate: {
          labels: { 'node-role.deckhouse.io/system': '' },
          annotations: { owner: 'platform' },
          taints: [{ key: 'dedicated.deckhouse.io', value: 'system', effect: 'NoExecute' }],
        },
      },
    ],
  }),
});
new YandexInstanceClass(cluster, 'spot-class', {
  metadata: { name: 'spot' },
  spec: {
    ...machine,
    coreFraction: 50,
    platformID: 'standard-v2',
    preemptible: true,
    diskType: 'network-ssd',
    diskSizeGB: 60,
    etcdDiskSizeGB: 10,
    assignPublicIPAddress: true,
    mainSubnet: 'e9b0example0subnet03',
    additionalSubnets: ['e9b0example0subnet04'],
    additionalLabels: { team: 'batch' },
    networkType: 'SoftwareAccelerated',
  },
});
new YandexInstanceClass(cluster, 'gpu-class', {
  metadata: { name: 'gpu' },
  spec: { cores: 8, memory: 98304, gpus: 1, platformID: 'gpu-standard-v1' },
});
new NodeGroup(cluster, 'spot', {
  metadata: { name: 'spot' },
  spec: {
    nodeType: 'CloudEphemeral',
    cloudInstances: {
      classReference: { kind: 'YandexInstanceClass', name: 'spot' },
      minPerZone: 1,
      maxPerZone: 4,
      standby: 1,
      zones: ['ru-central1-a'],
    },
  },
});

const attached = { ...machine, externalSubnetID: 'e9b0example0subnet05' };
new MultiMasterCluster(app, 'shared-network', {
  replicas: 1,
  distribution: new Deckhouse({ release: DeckhouseRelease.of('1.76') }),
  infrastructure: new DhctlYandexCloud({
    ...account,
    layout: 'WithNATInstance',
    prefix: 'shared',
    existingNetworkID: 'enp0example0network0',
    existingZoneToSubnetIDMap: { 'ru-central1-a': 'e9b0example0subnet06' },
    withNATInstance: { internalSubnetID: 'e9b0example0subnet06' },
    masters: { instanceClass: attached },
    nodeGroups: [{ name: 'worker', replicas: 1, instanceClass: attached }],
  }),
});
app.synth();
