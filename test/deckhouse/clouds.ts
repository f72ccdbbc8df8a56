/** The smallest configurations of the clouds whose schemas are public. */
import { MultiMasterCluster, SecretValue } from 'kvorum';
import type { ClusterApp, MultiMasterClusterProps } from 'kvorum';
import { Deckhouse, DeckhouseRelease, DhctlCloud } from 'kvorum/deckhouse';
import type { CloudConfigurationFields } from 'kvorum/deckhouse';

import { base64, PUBLIC_KEY } from './keys';
import { asRunning } from './running';

export const SECRET = '{"id":"top-secret"}';

export const CLOUDS = {
  aws: {
    kind: 'AWSClusterConfiguration',
    layout: 'WithoutNAT',
    provider: { providerAccessKeyId: 'access-id', providerSecretAccessKey: SECRET, region: 'eu-central-1' },
    masterNodeGroup: { instanceClass: { instanceType: 'c5.xlarge', ami: 'ami-1' } },
    vpcNetworkCIDR: '172.16.0.0/16',
    sshPublicKey: PUBLIC_KEY,
  },
  azure: {
    kind: 'AzureClusterConfiguration',
    layout: 'Standard',
    provider: { subscriptionId: 's', clientId: 'c', clientSecret: SECRET, tenantId: 't', location: 'westeurope' },
    masterNodeGroup: { instanceClass: { machineSize: 'Standard_D4ds_v4', urn: 'Canonical:ubuntu:24:latest' } },
    vNetCIDR: '10.50.0.0/16',
    subnetCIDR: '10.50.0.0/24',
    sshPublicKey: PUBLIC_KEY,
  },
  dvp: {
    kind: 'DVPClusterConfiguration',
    layout: 'Standard',
    provider: { kubeconfigDataBase64: base64(SECRET), namespace: 'prod' },
    masterNodeGroup: {
      instanceClass: {
        virtualMachine: { cpu: { cores: 4 }, memory: { size: '8Gi' }, virtualMachineClassName: 'generic' },
        rootDisk: { size: '50Gi', image: { kind: 'ClusterVirtualImage', name: 'ubuntu' } },
        etcdDisk: { size: '15Gi' },
      },
    },
    sshPublicKey: PUBLIC_KEY,
  },
  gcp: {
    kind: 'GCPClusterConfiguration',
    layout: 'Standard',
    provider: { region: 'europe-west3', serviceAccountJSON: SECRET },
    masterNodeGroup: { instanceClass: { machineType: 'n1-standard-4', image: 'ubuntu' } },
    subnetworkCIDR: '10.36.0.0/24',
    sshKey: PUBLIC_KEY,
  },
  yandex: {
    kind: 'YandexClusterConfiguration',
    layout: 'Standard',
    provider: { cloudID: 'c', folderID: 'f', serviceAccountJSON: SecretValue.unsafePlainText(SECRET) },
    masterNodeGroup: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd8' } },
    nodeNetworkCIDR: '10.1.0.0/16',
    sshPublicKey: PUBLIC_KEY,
  },
};

/** A program with a cluster in a cloud. */
export const inCloud =
  (configuration: CloudConfigurationFields, replicas: MultiMasterClusterProps['replicas'] = 3) =>
  (app: ClusterApp): void =>
    void asRunning(
      new MultiMasterCluster(app, 'prod', {
        replicas,
        distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
        infrastructure: new DhctlCloud({ configuration }),
      }),
    );
