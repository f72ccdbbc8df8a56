import { SecretValue } from 'kvorum';
import { DhctlCloud } from 'kvorum/deckhouse';

export const infrastructure = new DhctlCloud({
  configuration: {
    kind: 'GCPClusterConfiguration',
    layout: 'Standard',
    provider: { region: 'europe-west3', serviceAccountJSON: SecretValue.fromEnv('GCP_KEY') },
    masterNodeGroup: {
      zones: ['europe-west3-a', 'europe-west3-b', 'europe-west3-c'],
      instanceClass: { machineType: 'n1-standard-4', image: 'projects/ubuntu-os-cloud/global/images/family/ubuntu-2404-lts-amd64' },
    },
    subnetworkCIDR: '10.36.0.0/24',
    sshKey: 'ssh-ed25519 AAAA...',
  },
});
