import { ExistingHosts, SecretValue } from 'kvorum';

export const infrastructure = new ExistingHosts({
  masters: ['a', 'b', 'c'].map((rack, i) => ({ name: `master-${i}`, address: `10.0.0.1${i}`, zone: `rack-${rack}` })),
  workers: [{ name: 'db-0', address: '10.0.0.30', group: 'database' }],
  groups: { database: { labels: { disk: 'ssd' }, kubelet: { maxPods: 120 } } },
  ssh: { user: 'ubuntu', privateKey: SecretValue.fromEnv('SSH_KEY') },
});
