import { kubeadmShape } from '../../shapes';
import { StoredHosts } from './stored-hosts';

let world: StoredHosts;
beforeEach(() => {
  world = new StoredHosts(kubeadmShape(3, { joins: 'boot' }));
});
afterEach(() => world.end());

test('a postponed or failed certificate renewal is a note with its reason', async () => {
  await world.expectVerdict(0, []);
  world.write('10.0.0.1', 'var/lib/kvorum/renewal-status', 'postponed the API server of master-3 is not ready\n');
  world.answer('10.0.0.1', 'days 89');
  world.write('10.0.0.2', 'var/lib/kvorum/renewal-status', 'failed openssl is not installed\n');
  await world.expectVerdict(0, [
    [
      'master-1: the automatic certificate renewal is postponed: the API server of master-3 is not ready',
      './renew-certificates.sh',
    ],
    ['master-2: the automatic certificate renewal has failed: openssl is not installed', './renew-certificates.sh'],
  ]);
});

test('a postponement does not count once no certificate is due, unless the renewal has begun', async () => {
  world.write('10.0.0.1', 'var/lib/kvorum/renewal-status', 'postponed the kubelet is not running\n');
  await world.expectVerdict(0, []);
  world.write('10.0.0.1', 'var/lib/kvorum/renewal-unfinished.tar');
  await world.expectVerdict(0, [
    ['master-1: the automatic certificate renewal is postponed', './renew-certificates.sh'],
  ]);
});
