import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation, Plan } from 'kvorum/operations';

import { codesOf } from '../support/errors';
import { hosts } from './shapes';

test('props that are not an object are rejected', () => {
  const none = undefined as never;
  expect(codesOf(() => ClusterShape.kubeadm(none))).toEqual(['KV1203']);
  expect(codesOf(() => ClusterShape.deckhouse(none))).toEqual(['KV1203']);
  expect(codesOf(() => ClusterShape.externalEtcd(none))).toEqual(['KV1203']);
});

test('a shape is not affected by later changes to its props', () => {
  const masters = [...hosts(3)];
  const shape = ClusterShape.deckhouse({ release: '1.76', etcd: EtcdVersion.V3_6, masters });
  const before = Operation.restartMasters().plan(shape);
  masters.pop();
  const after = Operation.restartMasters().plan(shape);
  expect([before, after].map((plan) => Plan.isRefusal(plan))).toEqual([false, false]);
  expect((after as Plan).script()).toBe((before as Plan).script());
});
