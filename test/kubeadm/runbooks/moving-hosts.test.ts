import { Operation } from 'kvorum/operations';

import { idsOf, planOf } from '../../runbooks/plan-of';
import { deckhouseShape, kubeadmShape, mastersAlone } from '../../runbooks/shapes';

const workers = [{ name: 'worker-1', address: '10.0.0.21' }];
const shape = kubeadmShape(3, { workers, joins: 'boot' });
const to = (name: string, address = '10.0.9.1') => ({ to: [{ name, address }] });

test('a master leaves etcd before its machine is removed, and the others are updated before a worker moves', () => {
  const both = { to: [...to('worker-1').to, ...to('master-2', '10.0.9.2').to] };
  expect(idsOf(planOf(Operation.moveHosts(both), shape))).toEqual([
    ...['members', 'tools', 'backup', 'kubectl'],
    ...['drain', 'balancer', 'stop-api', 'remove', 'node', 'machine', 'clear', 'others-wait', 'join', 'works'].map(
      (step) => `${step}-master-2`,
    ),
    ...['places-master-1', 'places-master-3'],
    ...['worker', 'drain', 'leave', 'worker-node', 'machine', 'join'].map((step) => `${step}-worker-1`),
  ]);
});

test('masters without etcd only need another master that responds', () => {
  const ids = idsOf(planOf(Operation.moveHosts(to('master-2')), mastersAlone(3)));
  expect(ids).not.toContain('remove-master-2');
  expect(ids).toContain('before-stop-api-master-2');
});

test.each([
  ['a stranger', shape, to('master-9'), 'KV8101'],
  ['to the place where it is', shape, to('master-2', '10.0.0.2'), 'KV8103'],
  ['to the place of another one', shape, to('master-2', '10.0.0.21'), 'KV8104'],
  ['the only master', kubeadmShape(1), to('master-1'), 'KV8109'],
  ['a node of Deckhouse', deckhouseShape(3), to('master-2'), 'KV8110'],
])('refused: %s', (_, cluster, props, code) => {
  expect(Operation.moveHosts(props).plan(cluster)).toMatchObject({ code });
});

test('workers of a single master may move', () => {
  expect(idsOf(planOf(Operation.moveHosts(to('worker-1')), kubeadmShape(1, { workers })))).toContain('join-worker-1');
});
