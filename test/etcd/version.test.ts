import { EtcdVersion, restoreCommand } from 'kvorum/etcd';

describe('EtcdVersion', () => {
  it.each([
    ['3.4', '3.4'],
    ['v3.5.30', '3.5'],
    ['3.5.24-0', '3.5'],
    ['3.6.16+dfsg-1', '3.6'],
  ])('accepts %s', (text, version) => {
    expect(EtcdVersion.of(text).version).toBe(version);
  });

  it.each(['', '3', '3.3', '3.8', '2.5', '3.50', '03.5', '3.5.x', 'latest', '3.5\n', undefined, 3.5])(
    'rejects %p',
    (text) => {
      expect(() => EtcdVersion.of(text as string)).toThrow('KV4501');
    },
  );

  it('lists the allowed values in the error', () => {
    expect(() => EtcdVersion.of('3.8')).toThrow(/given: {3}"3\.8"\n {2}allowed: 3\.4, 3\.5, 3\.6, 3\.7\n/);
  });

  it('has a patch level if one was given', () => {
    const [V3_5_24, V3_5_9] = [EtcdVersion.of('3.5.24-0'), EtcdVersion.of('v3.5.9')];
    expect([V3_5_24.patch, EtcdVersion.V3_5.patch]).toEqual([24, undefined]);
    expect(
      [V3_5_24, V3_5_9, EtcdVersion.V3_5, EtcdVersion.V3_4, EtcdVersion.V3_6].map((v) => v.isAtLeast('3.5.24')),
    ).toEqual([...[true, false, true, false, true]]);
  });

  it('lists the known bugs of its patch level, if one was given', () => {
    const count = (version: string) => EtcdVersion.of(version).knownFaults.length;
    const versions = ['3.5', '3.5.0', '3.5.2', '3.5.3', '3.5.20', '3.5.25', '3.5.26', '3.4.21', '3.4.22', '3.6.0'];
    expect(versions.map(count)).toEqual([0, 2, 3, 2, 1, 1, 0, 1, 0, 0]);
  });

  it('compares numerically', () => {
    expect(EtcdVersion.all().map((v) => v.version)).toEqual(['3.4', '3.5', '3.6', '3.7']);
    expect(EtcdVersion.V3_4.compare(EtcdVersion.V3_6)).toBeLessThan(0);
    expect(EtcdVersion.of('3.6.1').compare(EtcdVersion.V3_6)).toBe(0);
    expect(EtcdVersion.V3_6.isAtLeast('3.10')).toBe(false);
    expect(EtcdVersion.V3_6.isAtLeast('3.6')).toBe(true);
    expect(() => EtcdVersion.V3_6.isAtLeast('x')).toThrow('KV4501');
  });

  it('is recognized across copies of the library', () => {
    expect(EtcdVersion.isEtcdVersion(EtcdVersion.V3_5)).toBe(true);
    expect([undefined, null, '3.5', {}].map((x) => EtcdVersion.isEtcdVersion(x))).toEqual([false, false, false, false]);
  });
});

describe('restoreCommand', () => {
  const member = {
    name: 'a',
    peerUrl: 'https://10.0.0.1:2380',
    initialCluster: 'a=https://10.0.0.1:2380',
    token: 'new',
  };
  const options = { snapshot: '/s.db', dataDir: '/new', member };

  it('never restores with etcdctl on 3.5 and later', () => {
    expect(EtcdVersion.all().map((version) => restoreCommand(version, options)[0])).toEqual([
      'etcdctl',
      'etcdutl',
      'etcdutl',
      'etcdutl',
    ]);
  });

  it('bumps the revision with both flags, and rejects that on 3.4', () => {
    const bumped = restoreCommand(EtcdVersion.V3_5, { ...options, bumpRevision: 1e9 });
    expect(bumped.slice(-2)).toEqual(['--bump-revision=1000000000', '--mark-compacted']);
    expect(() => restoreCommand(EtcdVersion.V3_4, { ...options, bumpRevision: 1 })).toThrow('KV4504');
    expect(restoreCommand(EtcdVersion.V3_4, options)).not.toContain('--mark-compacted');
  });
});

test('flags that were added in a patch release', () => {
  expect(['3.4.26', '3.4.27', '3.5.9', '3.5.10'].map((one) => EtcdVersion.of(one).bumpsRevision)).toEqual([
    false,
    true,
    false,
    true,
  ]);
  expect(['3.4.10', '3.4.11'].map((one) => EtcdVersion.of(one).serverFlags.join().includes('watch-progress'))).toEqual([
    false,
    true,
  ]);
});
