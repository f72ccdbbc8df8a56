import { ApiObject } from 'cdk8s';
import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue, SSH_KEY_PLACEHOLDER } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease, ModuleConfig, YandexInstanceClass } from 'kvorum/deckhouse';

const IMAGE_ID = 'fd80example0image000';
/** An existing network in the cloud, with routes to and from the servers. */
const NETWORK = { id: 'enp0example0network0', cidr: '10.128.0.0/22' };
const SUBNETS = { 'ru-central1-a': 'e9b0example0subnet0a', 'ru-central1-d': 'fl80example0subnet0d' };

/** Bare-metal servers carry the usual load. At peaks, the cluster adds machines in Yandex Cloud. */
export function program(app: ClusterApp, release = DeckhouseRelease.V1_76): MultiMasterCluster {
  const cluster = new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    distribution: new Deckhouse({
      release,
      // The cloud has no routes for Pod addresses, so Pod traffic needs a tunnel.
      cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
      deckhouse: { releaseChannel: 'Stable' },
    }),
    infrastructure: new ExistingHosts({
      masters: [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` })),
      workers: [0, 1].map((i) => ({ name: `worker-${i}`, address: `10.0.0.2${i}` })),
      ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile(process.env.SSH_KEY_FILE ?? '~/.ssh/kvorum-prod') },
    }),
  });
  connectYandexCloud(cluster);

  const machines = new YandexInstanceClass(cluster, 'burst-class', {
    metadata: { name: 'burst' },
    spec: { cores: 8, memory: 16384, imageID: IMAGE_ID, diskType: 'network-ssd' },
  });
  cluster.deckhouse.addNodeGroup('burst', {
    instanceClass: machines,
    zones: Object.keys(SUBNETS),
    minPerZone: 0,
    maxPerZone: 5,
  });
  return cluster;
}

/** Enables the provider's module, and writes the Secret that dhctl would create for a cluster in the cloud. */
function connectYandexCloud(cluster: MultiMasterCluster): void {
  const key = SecretValue.fromFile(process.env.YC_SERVICE_ACCOUNT_KEY_FILE ?? '~/.config/yandex-cloud/key.json');
  const configuration = SecretValue.combine([key], ([serviceAccountJSON]) =>
    JSON.stringify({
      apiVersion: 'deckhouse.io/v1',
      kind: 'YandexClusterConfiguration',
      layout: 'WithoutNAT',
      provider: { cloudID: 'b1g0example0cloud000', folderID: 'b1g0example0folder00', serviceAccountJSON },
      existingNetworkID: NETWORK.id,
      nodeNetworkCIDR: NETWORK.cidr,
      sshPublicKey: process.env.SSH_PUBLIC_KEY ?? SSH_KEY_PLACEHOLDER,
      // The schema requires this field. No master is created from it.
      masterNodeGroup: { replicas: 1, instanceClass: { cores: 4, memory: 8192, imageID: IMAGE_ID } },
    }),
  );
  const discovery = JSON.stringify({
    apiVersion: 'deckhouse.io/v1',
    kind: 'YandexCloudDiscoveryData',
    region: 'ru-central1',
    zones: Object.keys(SUBNETS),
    zoneToSubnetIdMap: SUBNETS,
    internalNetworkIDs: [NETWORK.id],
    shouldAssignPublicIPAddress: false,
    // Deckhouse manages neither routes nor load balancers for this cluster.
    routeTableID: 'empty',
    defaultLbTargetGroupNetworkId: 'empty',
  });
  new ApiObject(cluster, 'provider-configuration', {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: 'd8-provider-cluster-configuration',
      namespace: 'kube-system',
      labels: { name: 'd8-provider-cluster-configuration' },
    },
    data: {
      'cloud-provider-cluster-configuration.yaml': configuration.base64(),
      'cloud-provider-discovery-data.json': Buffer.from(discovery).toString('base64'),
    },
  });
  new ModuleConfig(cluster, 'provider', { metadata: { name: 'cloud-provider-yandex' }, spec: { enabled: true } });
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
