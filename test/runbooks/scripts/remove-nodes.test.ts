/** A worker of kubeadm leaves: Pods first, then the kubelet, then its node. */
import { rmSync } from 'node:fs';

import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { deleteNode, knowNodes, withOwnIds } from './nodes-kubectl';
import { StubHosts } from './stub-hosts';

const AT = '10.0.0.21';
const workers = [{ name: 'worker-1', address: AT }];
const script = withOwnIds(
  planOf(Operation.removeNodes({ nodes: ['worker-1'] }), kubeadmShape(3, { workers })).script(),
).replace('step worker-worker-1 worker 120', 'step worker-worker-1 worker 1');
let world: StubHosts;

beforeEach(() => {
  world = new StubHosts(hosts(3));
  knowNodes(world, { 'worker-1': '{}' });
  world.write(AT, 'etc/kubernetes/kubelet.conf');
  world.write(AT, 'etc/machine-id', 'id-of-worker-1\n');
  world.power(AT, true);
});
afterEach(() => world.end());

test('a node is drained first, and a second run changes nothing', async () => {
  const done = ['drain worker-1', `${AT}: kubeadm reset --force`, 'delete worker-1'];
  expect(await world.run(script)).toMatchObject({ code: 0, stderr: '' });
  expect(world.changes).toEqual(done);
  expect(await world.run(script)).toMatchObject({ code: 0, stderr: '' });
  expect(world.changes).toEqual(done);
});

test.each([
  ['60', '300s'],
  ['1800', '1800s'],
])('with --wait %s, a drain may take %s', async (KVORUM_WAIT, timeout) => {
  world.keep('logging-kubectl', '#!/bin/bash\necho "$*" >> "$LAB/requests"\nexec kubectl "$@"', 0o755);
  await world.run(script, [], undefined, { KVORUM_WAIT, KVORUM_KUBECTL: world.path('logging-kubectl') });
  expect(/ drain .*--timeout=(\w+)$/m.exec(world.find('requests')!)?.[1]).toBe(timeout);
});

test.each([
  ['a member', () => undefined],
  ['an interrupted cleanup', () => rmSync(world.path(`disks/${AT}/etc/kubernetes/kubelet.conf`))],
])('the installer cleans a host that it has set up: %s', async (_, prepare) => {
  const shape = kubeadmShape(3, { workers, joins: 'boot', installer: 'apply.sh' });
  const withInstaller = withOwnIds(planOf(Operation.removeNodes({ nodes: ['worker-1'] }), shape).script())
    .replace(/^installer=.*/m, `installer=${world.path('apply.sh')}`)
    .replaceAll('-e /etc/kvorum/pki/', '-e $DISK/etc/kvorum/pki/');
  const cleanup = 'cd "$DISK" && rm -r etc/kubernetes etc/kvorum && echo cleaned >> "$LAB/changes"';
  world.keep('apply.sh', `#!/bin/bash\n[ "$*" = --print-cleanup ] && echo '${cleanup}'`, 0o755);
  for (const path of ['etc/kvorum/pki/ca.crt', 'run/utmp']) world.write(AT, path);
  prepare();
  expect(await world.run(withInstaller)).toMatchObject({ code: 0, stderr: '' });
  expect(world.changes).toEqual(['drain worker-1', 'cleaned', 'delete worker-1']);
});

test.each([
  ['apply.sh', 'removed', true],
  ['apply.sh', 'workers', false],
  [undefined, 'removed', false],
] as const)('with the installer %s and former: %s, masters get the same cleanup: %s', (installer, former, cleans) => {
  const shape = kubeadmShape(3, { joins: 'boot', installer });
  const scale = planOf(Operation.scaleMasters({ to: hosts(1), former }), shape).script();
  expect([scale.includes('--print-cleanup'), scale.includes('kubeadm reset')]).toEqual([cleans, !cleans]);
});

test('a permanently lost host counts as removed once its node is deleted', async () => {
  world.power(AT, false);
  expect(await world.run(script)).toMatchObject({ code: 10 });
  expect(world.changes).toEqual([]);
  deleteNode(world, 'worker-1');
  expect(await world.run(script)).toMatchObject({ code: 0, stderr: '' });
});

test.each([
  [
    'another machine that has its address',
    () => world.write(AT, 'etc/machine-id', 'id-of-another\n'),
    'another machine',
  ],
  ['a master', () => knowNodes(world, { 'worker-1': 'node-role.kubernetes.io/control-plane' }), 'it is a master'],
])('%s is left alone', async (_, prepare, why) => {
  prepare();
  const { code, stderr } = await world.run(script);
  expect([code, stderr, world.changes]).toEqual([10, expect.stringContaining(why), []]);
});
