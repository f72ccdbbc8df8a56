import { SecretValue } from 'kvorum';
import { DhctlYandexCloud } from 'kvorum/deckhouse';

export const infrastructure = new DhctlYandexCloud({
  cloudID: 'b1g0example0cloud000',
  folderID: 'b1g0example0folder00',
  serviceAccountJSON: SecretValue.fromEnv('YC_SERVICE_ACCOUNT_KEY'),
  sshPublicKey: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt ops@example.com',
  layout: 'Standard',
  existingNetworkID: 'enp0example0network0',
  nodeNetworkCIDR: '10.0.0.0/22',
  zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
  masters: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000' } },
});
