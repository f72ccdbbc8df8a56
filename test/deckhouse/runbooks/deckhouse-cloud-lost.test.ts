import type { Plan } from 'kvorum/operations';
import { Operation } from 'kvorum/operations';

import { idsOf, planOf as planOfShape } from '../../runbooks/plan-of';
import { deckhouseShape } from '../../runbooks/shapes';

const planOf = (operation: Operation, masters: number): Plan =>
  planOfShape(operation, deckhouseShape(masters, { machines: 'cloud' }));

test.each([3, 5, 7])('%i masters: a lost one is removed from etcd and the API before dhctl recreates it', (count) => {
  const plan = planOf(Operation.replaceMaster(), count);
  expect(idsOf(plan)).toEqual([
    ...['others', 'tools', 'backup', 'kubectl', 'converger-off', 'silence'],
    ...[...(count > 3 ? ['remove-others'] : []), 'remove', 'node'],
    ...['queue', 'others-wait', 'join', 'works', 'converger-on', 'queue-after'],
  ]);
  for (const { id, quorum } of plan.steps) expect([id, quorum!.live >= quorum!.needed]).toEqual([id, true]);
});

test('nothing is removed from a master whose kubelet still reports', () => {
  const { steps } = planOf(Operation.replaceMaster(), 3);
  const taking = steps.filter(({ id }) => ['remove', 'node'].includes(id));
  expect(taking.map(({ question }) => question.includes('the kubelet of $dead reports'))).toEqual([true, true]);
});

test.each([3, 5, 7])('%i masters: after quorum loss one survives, and the other nodes are deleted', (count) => {
  const plan = planOf(Operation.recoverQuorum(), count);
  expect(idsOf(plan).slice(-8)).toEqual([
    'kubectl',
    'nodes',
    'queue',
    'works',
    'converger-off',
    'fencing',
    'final-backup',
    'end',
  ]);
  expect(plan.markdown()).toMatch(/delete the other master machines[^]*One dhctl converge recreates all of them/);
});

test.each([1, 3, 5, 7])('%i masters are restored from a snapshot, and the dhctl state is not', (count) => {
  const ids = idsOf(planOf(Operation.restoreCluster(), count));
  const silent = count === 1 ? [] : ['silent'];
  expect(ids.slice(0, ids.indexOf('stop-api') + 1)).toEqual([
    'tools',
    'prepare',
    'keys',
    ...silent,
    'state',
    'stop-api',
  ]);
  const after = ids.slice(ids.indexOf('kubectl'));
  const others = count === 1 ? [] : ['nodes'];
  expect(after).toEqual([
    'kubectl',
    ...others,
    'converger-off',
    'state-back',
    'queue',
    'works',
    'fencing',
    'suspend-clone',
    'end',
  ]);
});

test('no script has a hard-coded address, and each accepts addresses from the operator', () => {
  const operations = [Operation.replaceMaster(), Operation.recoverQuorum(), Operation.restoreCluster()];
  for (const operation of [...operations, Operation.restoreObjects()]) {
    const script = planOf(operation, 3).script();
    expect([operation.name, /10\.0\.0\.\d/.exec(script)]).toEqual([operation.name, null]);
    expect([operation.name, script.includes('--address) value')]).toEqual([operation.name, true]);
  }
});
