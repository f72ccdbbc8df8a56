/** Scripts that meet another cluster with the same name and addresses. */
import { Operation } from 'kvorum/operations';

import { renderRunScript } from '../../../lib/runbooks/scheduled-backup/scripts';
import { entriesOf } from '../../support/folders';
import { planOf } from '../plan-of';
import { deckhouseShape, kubeadmShape } from '../shapes';
import { StatusHosts } from './status/status-hosts';

const [OWN, OTHER] = ['1', '2'].map((digit) => 'xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx'.replaceAll('x', digit)) as [
  string,
  string,
];
const BACKUPS = 'home/.kvorum/backups';
const shape = kubeadmShape(1);
const backUp = planOf(Operation.backUp(), shape).script();
const saying = (text: string) => expect.stringContaining(text);
/** The conformance test of the identity reads real databases. */
const database = (identity: string): string => `\n\vkube-system\x12\0\x1a\0"\0*$${identity}2\0`;
let world: StatusHosts;

/** An empty identity cannot be read. */
function meet({ api, master }: Record<'api' | 'master', string>): void {
  world.keep('namespace', api && JSON.stringify({ metadata: { name: 'kube-system', uid: api } }));
  world.write('10.0.0.1', 'var/lib/etcd/member/snap/db', database(master));
}

beforeEach(() => {
  world = new StatusHosts(shape);
  world.keep('identity.txt', `identity ${OWN}\n`);
  const raw = `*'get --raw /api/v1/namespaces/kube-system') grep . "$LAB/namespace" ;;`;
  world.keep('programs/kubectl', world.find('programs/kubectl')!.replace('case $* in\n', `$&${raw}\n`));
  meet({ api: OWN, master: OWN });
});
afterEach(() => world.end());

test("another cluster's kube context stops the runbooks that use it, but neither a backup nor status.sh", async () => {
  meet({ api: OTHER, master: OWN });
  const renew = planOf(Operation.renewCertificates(), shape).script();
  expect(await world.run(renew)).toMatchObject({ code: 10, stderr: saying('kubectl leads to another cluster') });
  expect(await world.run(backUp, ['--check'])).toMatchObject({ code: 0 });
  const { code, stdout } = await world.look(['--json']);
  expect([code, JSON.parse(stdout).findings[0]]).toMatchObject([0, { id: 'wrong-context', severity: 'note' }]);
});

test("another cluster's master stops a runbook and status.sh", async () => {
  const message = 'master-1 belongs to another cluster';
  meet({ api: '', master: OTHER });
  expect(await world.run(backUp)).toMatchObject({ code: 10, stderr: saying(message) });
  const { code, stdout } = await world.look(['--json']);
  expect([code, JSON.parse(stdout).findings]).toMatchObject([5, [{ id: 'wrong-cluster', message: saying(message) }]]);
});

test.each([
  ['their own identity', OWN, {}],
  ['one that cannot be read', '', {}],
  ['one that the operator names', OTHER, { KVORUM_IDENTITY: OTHER }],
])('they go on with %s', async (_, identity, env) => {
  meet({ api: identity, master: identity });
  expect(await world.run(backUp, ['--check'], undefined, env)).toMatchObject({ code: 0, stderr: '' });
  expect(await world.look([], env)).toMatchObject({ code: 0, stderr: '' });
});

test.each([
  ['comes after another object named kube-system', database(OWN), 0],
  ['is only mentioned in another cluster', OWN, 10],
])('an identity that %s', async (_, rest, code) => {
  world.write('10.0.0.1', 'var/lib/etcd/member/snap/db', database(OTHER) + rest);
  expect(await world.run(backUp, ['--check'])).toMatchObject({ code });
});

test('no scheduled backup is started in another cluster', async () => {
  meet({ api: OTHER, master: OWN });
  expect(await world.run(renderRunScript('prod', ['a/b'], []))).toMatchObject({ code: 1, stderr: saying(OTHER) });
});

describe.each([
  ['kubeadm', shape],
  ['Deckhouse', deckhouseShape(1)],
])('a restore on %s', (_, platform) => {
  function restore(identity: string, more: readonly string[] = [], line = '') {
    world.keep('snapshot', database(identity));
    const args = ['--snapshot', world.path('snapshot'), '--until', 'tools', ...more];
    return world.run(planOf(Operation.restoreCluster(), platform).script(), args, { after: 'to continue:', line });
  }

  test("needs --foreign for another cluster's snapshot", async () => {
    expect(await restore(OTHER)).toMatchObject({ code: 10, stderr: saying('the snapshot is of another cluster') });
    for (const given of ['--foreign', '--foreign --round 2'])
      expect(await restore(OTHER, given.split(' '))).toMatchObject({ code: 0 });
    expect(await restore(OTHER, ['--foreign', 'no'])).toMatchObject({
      code: 10,
      stderr: saying('no is not an option'),
    });
    expect(await restore(`${OTHER} clusterID: ${OWN}`)).toMatchObject({ code: 10 });
    expect(await restore('')).toMatchObject({ code: 0 });
  });

  test('asks before it replaces another cluster, which kubectl and SSH must agree on', async () => {
    meet({ api: OTHER, master: OTHER });
    expect(await restore(OWN)).toMatchObject({ code: 30, stdout: saying(`has the identity ${OTHER}`) });
    expect(await restore(OWN, [], 'prod')).toMatchObject({ code: 0 });
    meet({ api: OTHER, master: OWN });
    expect(await restore(OWN)).toMatchObject({ code: 10, stderr: saying('kubectl leads to another cluster') });
  });
});

test.each([
  ['has an owner', 'home/.kvorum/owners/prod', `identity ${OTHER}\n`],
  ['has only its snapshots', `${BACKUPS}/prod/20260301T100000Z/etcd.db`, database(OTHER)],
])("a backup stays out of another cluster's folder that %s", async (_, file, text) => {
  world.keep(file, text);
  expect(await world.run(backUp)).toMatchObject({ code: 0 });
  const folders = entriesOf(world.path(BACKUPS));
  expect(folders.map((name) => entriesOf(world.path(`${BACKUPS}/${name}`)).length)).toEqual([1, 1]);
});

test.each([
  ['identity', `identity ${OWN}\n`, database(OWN), database(OTHER)],
  ['members', '', '{"peerURLs":["https://10.0.0.1:2380"]}', '{"peerURLs":["https://10.9.0.1:2380"]}'],
])('status.sh finds its last backup in a shared folder by its %s', async (_, identity, own, other) => {
  world.keep('identity.txt', identity);
  world.keep('home/.kvorum/owners/prod', `identity ${OTHER}\n`);
  world.keep(`${BACKUPS}/prod/20260401T100000Z/etcd.db`, own);
  world.keep(`${BACKUPS}/prod/20260501T100000Z/etcd.db`, other);
  world.power('10.0.0.1', false);
  const { stdout } = await world.look();
  expect(new Set(stdout.match(/\w+(?=\/etcd\.db)/g))).toEqual(new Set(['20260401T100000Z']));
});
