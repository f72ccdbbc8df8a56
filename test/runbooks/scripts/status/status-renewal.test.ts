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

describe('a CA', () => {
  const expireIn = (days: number, file: string): void => {
    const date = new Date(Date.now() + (days + 0.5) * 86_400_000).toISOString();
    for (const address of world.addresses) world.write(address, `etc/kubernetes/pki/${file}`, `ends ${date}\n`);
  };
  const findings = async (): Promise<readonly string[]> => {
    world.isLive = true;
    const { stdout } = await world.look(['--json']);
    const ofFirst = JSON.parse(stdout).findings.filter(({ hosts }) => hosts.includes('master-1'));
    return ofFirst.map(({ severity, id, message }) => `${severity} ${id} ${message}`);
  };

  test('is named from 90 days before it expires, and renew-certificates is not advised for it', async () => {
    expireIn(90, 'ca.crt');
    expireIn(89, 'front-proxy-ca.crt');
    expireIn(29, 'etcd/ca.crt');
    expect((await findings()).sort()).toEqual([
      expect.stringMatching(/^note ca-expiring the CA .*front-proxy-ca.crt expires in 89 days. Sign .* same key/),
      expect.stringMatching(/^problem ca-expiring the CA .*etcd.ca.crt expires in 29 days. Sign .* same key/),
    ]);
  });

  test.each([
    [-2, /the renewed CA is delivered: npx kvorum apply$/],
    [200, /renew-certificates/],
  ])('that expires in %i days decides the advice for an expired certificate', async (days, advice) => {
    for (const name of ['deliver-ca.sh', 'renew-certificates.sh']) world.keep(name, '');
    expireIn(days, 'ca.crt');
    expireIn(-2, 'apiserver.crt');
    expect((await findings()).find((finding) => finding.includes(' certificate-expired '))).toMatch(advice);
  });

  test('that has expired does not hide another certificate that expires', async () => {
    world.keep('deliver-ca.sh', '');
    expireIn(-2, 'ca.crt');
    expireIn(5, 'apiserver.crt');
    expect(await findings()).toEqual([
      expect.stringMatching(/^problem ca-expired the CA .*pki.ca.crt expired on .* npx kvorum apply$/),
      expect.stringMatching(/^problem certificate-expiring .* in 5 days/),
    ]);
  });
});
