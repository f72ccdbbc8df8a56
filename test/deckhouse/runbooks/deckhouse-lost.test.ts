import type { Plan } from 'kvorum/operations';
import { Operation } from 'kvorum/operations';

import { idsOf, planOf as planOfShape } from '../../runbooks/plan-of';
import { deckhouseShape } from '../../runbooks/shapes';

const planOf = (operation: Operation, masters: number): Plan => planOfShape(operation, deckhouseShape(masters));

/** Deckhouse forgets the others once the data are safe on one master, and not before. */
const LET_GO = ['kubectl', 'nodes', 'release', 'queue', 'works', 'fencing'];

test.each([3, 5])('%i masters: after quorum loss Deckhouse releases all but one', (count) => {
  expect(idsOf(planOf(Operation.recoverQuorum(), count))).toEqual([
    ...[
      'tools',
      'lost',
      'fence',
      'stop-api',
      'stop-etcd',
      'salvage',
      'prepare',
      'swap',
      'start-etcd',
      'start-api',
      'members',
    ],
    ...LET_GO,
    'final-backup',
    'end',
  ]);
});

test.each([3, 5])('%i masters are restored on one, from a snapshot that is verified before anything stops', (count) => {
  expect(idsOf(planOf(Operation.restoreCluster(), count))).toEqual([
    ...['tools', 'prepare', 'keys', 'silent', 'stop-api', 'fence', 'stop-etcd', 'swap', 'keys-back'],
    ...['start-etcd', 'watch-clone', 'start-api', 'members', 'kubeconfig'],
    ...LET_GO,
    ...['suspend-clone', 'end'],
  ]);
});

test('a single master is restored from a snapshot without checking for other masters', () => {
  const plan = planOf(Operation.restoreCluster(), 1);
  expect(idsOf(plan)).not.toContain('release');
  expect(plan.script()).not.toMatch(/^step .*\$(others|gone)/m);
});

test('a lost master leaves etcd before Deckhouse releases it, and its machine is empty before it rejoins', () => {
  const plan = planOf(Operation.replaceMaster(), 3);
  expect(idsOf(plan)).toEqual([
    ...['others', 'tools', 'backup', 'kubectl', 'silence', 'remove', 'release', 'node', 'queue'],
    ...['machine', 'instance', 'clear', 'others-wait', 'group', 'join', 'works', 'label', 'queue-after'],
  ]);
  for (const { id, quorum } of plan.steps) expect([id, quorum!.live >= quorum!.needed]).toEqual([id, true]);
  // A StaticInstance keeps its address.
  expect(plan.script()).not.toContain('--address');
});

test.each(['static', 'cloud'] as const)(
  'on %s machines, a single master is neither replaced nor recovered',
  (machines) => {
    const planOfSingle = (operation: Operation): unknown => operation.plan(deckhouseShape(1, { machines }));
    expect(planOfSingle(Operation.replaceMaster())).toMatchObject({ code: 'KV8109' });
    expect(planOfSingle(Operation.recoverQuorum())).toMatchObject({ code: 'KV8109' });
  },
);
