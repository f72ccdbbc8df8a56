/** Objects that come back beside others of their kind. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const BACKUPS = 'home/.kvorum/backups/prod';
const script = planOf(Operation.restoreObjects(), kubeadmShape(3)).script();
const secret = (name: string): string => `---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: ${name}\n`;
let world: StubHosts;

beforeEach(() => (world = new StubHosts(hosts(3))));
afterEach(() => world.end());

test("the snapshot's API server grants no more permissions than the cluster does", () => {
  const [started = '', ...others] = script.match(/^.*unit=kvorum-objects-api[^]*?[^\\]$/gm) ?? [];
  expect(others).toEqual([]);
  expect(started).toContain('--authorization-mode=RBAC');
  // Flags of the real one are taken over, but for those that say who may do what.
  expect(script).toMatch(/flag == --\* && ! \$flag =~ \^--\(.*\|authorization-\)/);
});

test.each([
  ['only the one that is gone is created', ['s1', 's3'], ['s2']],
  ['all of them are, where none is left', [], ['s1', 's2', 's3']],
  ['nothing is, where nothing is missing', ['s1', 's2', 's3'], []],
])('%s', async (_, there, created) => {
  world.keep(`${BACKUPS}/etcd.db`, 'data');
  // The snapshot was read already: its sum and size are in the name.
  const found = `${BACKUPS}/${world.sumOf(`${BACKUPS}/etcd.db`)}-secrets-shop-all.yaml`;
  world.keep(found, ['s1', 's2', 's3'].map(secret).join(''));
  for (const name of there) world.keep(`objects/${name}`, '');
  const args = ['--snapshot', world.path(`${BACKUPS}/etcd.db`), '--kind', 'secrets', '--namespace', 'shop'];
  const outcome = await world.run(script, [...args, '--until', 'create']);
  expect([outcome.stderr, outcome.code]).toEqual(['', 0]);
  const names = world.find(`${found}.created`)?.trim().split('\n') ?? [];
  expect(names).toEqual(created.map((name) => `secret/${name}`));
});

test('the file with the decrypted Secrets is removed at the end, and the snapshot stays', async () => {
  world.keep(`${BACKUPS}/etcd.db`, 'data');
  const found = `${BACKUPS}/${world.sumOf(`${BACKUPS}/etcd.db`)}-secrets-shop-all.yaml`;
  world.keep(found, secret('s1'));
  const args = ['--snapshot', world.path(`${BACKUPS}/etcd.db`), '--kind', 'secrets', '--namespace', 'shop'];
  expect(await world.run(script, args)).toMatchObject({ code: 0 });
  expect([found, `${found}.created`, `${BACKUPS}/etcd.db`].map((path) => world.find(path))).toEqual([
    undefined,
    'secret/s1\n',
    'data',
  ]);
});

test('without quorum the script changes nothing, and reports that in its exit code', async () => {
  for (const address of world.addresses) world.power(address, false);
  world.keep(`${BACKUPS}/etcd.db`, 'data');
  const outcome = await world.run(script, ['--snapshot', world.path(`${BACKUPS}/etcd.db`), '--kind', 'secrets']);
  expect(outcome).toMatchObject({ code: 10, stderr: expect.stringContaining('no master is part of an etcd quorum') });
});
