import type { ClusterShape } from 'kvorum/operations';
import { Operation, Plan, runbooksOf } from 'kvorum/operations';

import { idsOf, planOf as planOfShape } from '../../runbooks/plan-of';
import { deckhouseShape, hosts } from '../../runbooks/shapes';
import { refusals } from '../../support/errors';

const planOf = (shape: ClusterShape, to: number): Plan => planOfShape(Operation.scaleMasters({ to: hosts(to) }), shape);

const COUNTS = [1, 3, 5];

test.each(COUNTS.flatMap((from) => COUNTS.filter((to) => to !== from).map((to) => [from, to] as const)))(
  'from %i masters to %i there is a plan, and etcd never loses quorum',
  (from, to) => {
    for (const { id, quorum } of planOf(deckhouseShape(from), to).steps) {
      expect([id, quorum!.live >= quorum!.needed]).toEqual([id, true]);
    }
  },
);

test('masters leave one at a time, the newest first, and only after the remaining ones respond', () => {
  const ids = idsOf(planOf(deckhouseShape(3), 1));
  const ofHost = (name: string): readonly string[] =>
    ['queue', 'remaining', 'dismiss', 'drain', 'clean', 'forget', 'members-after'].map((step) => `${step}-${name}`);
  const begin = ['members', 'tools', 'backup', 'kubectl', 'queue', 'ha-on'];
  expect(ids).toEqual([...begin, ...ofHost('master-3'), ...ofHost('master-2'), 'ha-off', 'queue-after']);
});

test('high availability stays on if several masters remain', () => {
  expect(idsOf(planOf(deckhouseShape(5), 3))).not.toContain('ha-off');
  expect(idsOf(planOf(deckhouseShape(1), 3))).not.toContain('ha-off');
});

test.each([
  ['the master that dhctl has set up', deckhouseShape(3), hosts(1, 2), 'master-1 has no StaticInstance'],
  [
    'masters for others',
    deckhouseShape(3),
    [hosts(1)[0]!, ...hosts(2, 4)],
    'cannot add and remove masters in one operation',
  ],
  ['a worker that is to be a master', deckhouseShape(1, { workers: hosts(1, 2) }), hosts(3), 'master-2 is a worker'],
])('Deckhouse cannot change %s', (_, shape, to, reason) => {
  const refused = Operation.scaleMasters({ to }).plan(shape);
  expect(refused).toMatchObject({ code: 'KV8110', reason: expect.stringContaining(reason) });
});

test('a Deckhouse cluster has the runbooks that apply to it', () => {
  const names = runbooksOf(deckhouseShape(3)).map(({ name }) => name);
  expect(names.filter((name) => name.endsWith('.sh'))).toEqual([
    ...['status.sh', 'replace-master.sh', 'recover-quorum.sh', 'restore-cluster.sh', 'restore-objects.sh'],
    ...['back-up.sh', 'restart-masters.sh', 'free-space.sh', 'remove-etcd-member.sh'],
    ...['renew-certificates.sh', 'renew-kubelets.sh', 'repair-api-server.sh', 'adopt-nodes.sh'],
  ]);
  expect(Operation.rebuildMasters().plan(deckhouseShape(3))).toMatchObject({ code: 'KV8110' });
  const workers = Operation.scaleMasters({ to: ['master-1'], former: 'workers' }).plan(deckhouseShape(3));
  expect(workers).toMatchObject({ code: 'KV8110' });
});

test.each([
  ['a release without its minor', { release: '1' }, ['KV1206 release']],
  ['two masters', { masters: hosts(2) }, ['KV8002 masters']],
  ['a bootstrapped host that is not a master', { bootstrapped: ['master-9'] }, ['KV8101 bootstrapped']],
])('rejects a cluster with %s', (_, change, expected) => {
  expect(refusals(() => deckhouseShape(3, change))).toEqual(expected);
});

test.each([
  ['1.77', 'plan'],
  ['1.76', 'KV8113'],
  ['1.75', 'KV8113'],
  ['1.78', 'KV8112'],
])('from 1.76 to %s: %s', (to, expected) => {
  const plan = Operation.upgradeDeckhouse({ to }).plan(deckhouseShape(3, { release: '1.76' }));
  expect(Plan.isRefusal(plan) ? plan.code : 'plan').toBe(expected);
});

test('a new release is approved only after the queue, the members and Kubernetes are checked', () => {
  const operation = Operation.upgradeDeckhouse({ to: '1.77', oldestKubernetes: '1.32' });
  expect(idsOf(operation.plan(deckhouseShape(1, { release: '1.76' })) as Plan)).toEqual([
    ...['members', 'tools', 'backup', 'kubectl', 'queue', 'kubernetes'],
    ...['release', 'queue-after', 'members-after', 'works-master-1', 'final-backup'],
  ]);
  expect(refusals(() => Operation.upgradeDeckhouse({ to: 'v1.77' }))).toEqual(['KV1206 to']);
});
