import { MultiMasterCluster, SSH_KEY_PLACEHOLDER, SecretValue, type ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { Deckhouse, DeckhouseRelease, DhctlYandexCloud } from 'kvorum/deckhouse';

/** Put in your public SSH key, such as the line in ~/.ssh/id_ed25519.pub. Only the preview accepts the placeholder. */
const sshPublicKey = SSH_KEY_PLACEHOLDER;

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export const cluster = (app: ClusterApp): MultiMasterCluster =>
  new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit: AuditPolicy.recommended(),
    distribution: new Deckhouse({
      release: DeckhouseRelease.of('1.77.9'),
      // Later patches are installed automatically. A minor release waits until you change `release`, and apply that.
      deckhouse: { releaseChannel: 'Stable', update: { mode: 'AutoPatch' } },
      install: { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' },
    }),
    infrastructure: new DhctlYandexCloud({
      cloudID: 'b1g0example0cloud000',
      folderID: 'b1g0example0folder00',
      // The key of a service account, as JSON text.
      serviceAccountJSON: SecretValue.fromEnv('YC_SERVICE_ACCOUNT_KEY'),
      sshPublicKey,
      layout: 'Standard',
      // The network of your jump host. dhctl adds its own subnets, from a range that the network does not use yet.
      existingNetworkID: 'enp0example0network0',
      nodeNetworkCIDR: '10.0.0.0/22',
      zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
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
      // Until it has a worker, Deckhouse makes no nightly backup, and runs one replica of itself.
      nodeGroups: [
        {
          name: 'worker',
          replicas: 1,
          instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000', platform: 'standard-v3' },
        },
      ],
    }),
    // The machines have no public addresses: dhctl and the scripts reach them through your jump host. Also: port, keyFile.
    login: { user: 'ubuntu', jumpHost: 'ubuntu@jump.example.org' },
  });
