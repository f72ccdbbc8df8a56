import { ClusterApp, MultiMasterCluster, SecretValue, SSH_KEY_PLACEHOLDER } from 'kvorum';
import { Deckhouse, DeckhouseRelease, DhctlYandexCloud, YandexInstanceClass } from 'kvorum/deckhouse';

/** Three masters in three zones of Yandex Cloud, made by dhctl, and workers that the cluster orders by itself. */
export function program(app: ClusterApp, release = DeckhouseRelease.V1_77): MultiMasterCluster {
  const cluster = new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    distribution: new Deckhouse({
      release,
      deckhouse: { releaseChannel: 'Stable' },
      global: { modules: { publicDomainTemplate: '%s.k8s.example.com' } },
      install: { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' },
    }),
    infrastructure: new DhctlYandexCloud({
      cloudID: 'b1g0example0cloud000',
      folderID: 'b1g0example0folder00',
      serviceAccountJSON: SecretValue.fromFile(
        process.env.YC_SERVICE_ACCOUNT_KEY_FILE ?? '~/.config/yandex-cloud/key.json',
      ),
      sshPublicKey: process.env.SSH_PUBLIC_KEY ?? SSH_KEY_PLACEHOLDER,
      layout: 'Standard',
      prefix: 'prod',
      existingNetworkID: 'enp0example0network0',
      nodeNetworkCIDR: '10.0.0.0/22',
      masters: {
        instanceClass: {
          cores: 4,
          memory: 8192,
          imageID: 'fd80example0image000',
          platform: 'standard-v3',
          diskType: 'network-ssd',
          diskSizeGB: 60,
          etcdDiskSizeGb: 20,
        },
      },
      nodeGroups: [
        {
          name: 'system',
          replicas: 2,
          zones: ['ru-central1-a', 'ru-central1-d'],
          instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000', platform: 'standard-v3' },
          nodeTemplate: {
            labels: { 'node-role.deckhouse.io/system': '' },
            taints: [{ key: 'dedicated.deckhouse.io', value: 'system', effect: 'NoExecute' }],
          },
        },
      ],
    }),
    login: { user: 'ubuntu', jumpHost: 'ubuntu@jump.example.com' },
  });

  const worker = new YandexInstanceClass(cluster, 'worker-class', {
    metadata: { name: 'worker' },
    spec: {
      cores: 8,
      memory: 16384,
      platformID: 'standard-v3',
      imageID: 'fd80example0image000',
      diskType: 'network-ssd',
      diskSizeGB: 100,
    },
  });
  cluster.deckhouse.addNodeGroup('worker', {
    instanceClass: worker,
    minPerZone: 1,
    maxPerZone: 4,
    disruptions: { approvalMode: 'RollingUpdate' },
  });
  return cluster;
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
