import { globSync, readFileSync } from 'node:fs';

import { Lock } from 'kvorum/operations';

import { releasedPath } from '../released/releases';
import { migrated } from './earlier-lock';

const LOCKS = globSync('*/locks/**/*.lock.json', { cwd: releasedPath() }).sort();
const DIGEST = '0123456789ab';
const field = (value: unknown) => ({ value, change: 'in place' });

/** A record of 0.5.0 that lacks nothing. */
const WHOLE = {
  ...{ library: '0.5.0', platform: 'kubeadm', masters: 1, tracked: { libvirt: ['*'] }, route: {}, unsent: [] },
  ...{ hosts: { m0: { role: 'master' } }, held: {}, objects: { 'machine/m0': DIGEST } },
  ...{ machines: { '/etc/a': '01234567' }, exactMachines: true, accepted: { byHand: 'done' } },
  fields: {
    'machine/m0 labels': field([]),
    'kubeadm anonymousRequests': field('health checks only'),
    'kubeadm files[0].path': field('/etc/a'),
    'kubeadm fileContents."/etc/a"': field(DIGEST),
  },
};
const without = (key: string) => ({ fields: { ...WHOLE.fields, [key]: undefined } });

describe('a migration lists as unknown', () => {
  it.each([
    ['nothing in a whole record', {}, undefined],
    ['the zones without a route', { route: undefined }, ['zones']],
    ['the unsent objects of an adopted cluster', { unsent: undefined }, ['unsent']],
    ['the hosts of entries that are not exact', { exactMachines: undefined }, ['entryHosts']],
    ['nothing without machine configs', { exactMachines: undefined, machines: undefined }, undefined],
    ['missing labels', without('machine/m0 labels'), ['nodeSettings']],
    ['no labels of a host without a machine config', { ...without('machine/m0 labels'), objects: {} }, undefined],
    ['the anonymous limit after a runbook', without('kubeadm anonymousRequests'), ['kubeadm anonymousRequests']],
    ['no anonymous limit before one', { ...without('kubeadm anonymousRequests'), accepted: undefined }, undefined],
    ['the content of a file', without('kubeadm fileContents."/etc/a"'), ['kubeadm fileContents."/etc/a"']],
    ['the scripts for libvirt up to 0.4.0', { library: '0.4.0' }, ['libvirtScripts']],
    ['the imported objects up to 0.3.0', { library: '0.3.0', tracked: {} }, ['imported']],
    ['the program of 0.1.0', { library: undefined, tracked: undefined, imported: [] }, ['program']],
  ])('%s', (_name, change, unknown) => {
    expect(migrated({ ...WHOLE, ...change }).unknown).toEqual(unknown);
  });
});

it('a record of version 3 is not migrated', () => {
  const record = { platform: 'kubeadm', masters: 1, hosts: {}, fields: {}, held: {}, objects: {} };
  expect(Lock.parse(Lock.EMPTY.with('prod', record).toString()).cluster('prod')).toEqual(record);
});

it('the proxies count as tracked only if a record lists them', () => {
  const pathsAfter = (ClusterConfiguration: string[]) =>
    migrated({ ...WHOLE, tracked: { ClusterConfiguration } }).tracked!.ClusterConfiguration;
  expect(pathsAfter(['proxy'])).toEqual(['proxy', '!proxy.httpProxy', '!proxy.httpsProxy']);
  expect(pathsAfter(['proxy.httpProxy', 'proxy.httpsProxy'])).toEqual(['proxy.httpProxy', 'proxy.httpsProxy']);
});

describe.each(LOCKS)('the released lock %s', (path) => {
  const text = readFileSync(releasedPath(path), 'utf8');

  it('keeps every value, and is the same after it has been written as version 3', () => {
    const lock = Lock.parse(text);
    const written = Lock.parse(lock.toString());
    expect(JSON.parse(lock.toString()).version).toBe(3);
    for (const [name, stored] of Object.entries<any>(JSON.parse(text.replace('outside of', 'outside')).clusters)) {
      const { exactMachines: _exact, tracked = {}, objects, contents = {}, ...others } = stored;
      const record = written.cluster(name)!;
      expect(record).toEqual(lock.cluster(name));
      expect(record).toMatchObject(others);
      // Keys may lose a namespace, and lists of tracked fields may grow.
      expect(Object.values(record.objects).sort()).toEqual(Object.values(objects).sort());
      expect(Object.values(record.contents ?? {})).toEqual(expect.arrayContaining(Object.values(contents)));
      for (const [kind, paths] of Object.entries<string[]>(tracked))
        expect(record.tracked![kind]).toEqual(expect.arrayContaining(paths));
    }
  });
});
