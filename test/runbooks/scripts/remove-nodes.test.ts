/** A worker of kubeadm leaves: Pods first, then the kubelet, then its node. */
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
