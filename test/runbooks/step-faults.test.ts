import type { ClusterShape } from 'kvorum/operations';
import { Operation } from 'kvorum/operations';

import type { KubeadmRunbookCluster } from '../../lib/kubeadm/runbooks/cluster';
import { withdraw } from '../../lib/kubeadm/runbooks/masters/change-masters';
import { Plan } from '../../lib/runbooks/plan';
import { backUpNow } from '../../lib/runbooks/procedures/back-up';
import type { Step } from '../../lib/runbooks/step';
import { scriptsOf, SHAPES } from './every-plan';
import { planOf } from './plan-of';
import { clusterOf, kubeadmShape } from './shapes';

const shape: ClusterShape = kubeadmShape(3);
const cluster = clusterOf(shape);
const procedure = backUpNow(cluster);

/** The answer to a procedure with one more step, just before the last one. */
function withStep(change: (last: Step) => Partial<Step>): unknown {
  const last = procedure.steps.at(-1)!;
  const steps = [...procedure.steps.slice(0, -1), { ...last, ...change(last) }, last];
  const plan = Plan._of(cluster, { ...procedure, steps });
  return Plan.isRefusal(plan) ? [plan.code, plan.reason] : plan.operation;
}

describe('a plan is rejected', () => {
  test.each([
    [
      'when two steps of one kind do different things: the script has one function for both',
      { id: 'more', question: 'echo yes' },
      'back-up: more and keys are of the kind backup_has_keys, and do different things',
    ],
    ['when two steps have one id', { kind: 'other' }, 'back-up: two steps have the id keys'],
    [
      'when --until cannot name a step',
      { id: 'end-$master', kind: 'other' },
      'back-up: the id end-$master has characters other than lower-case letters, digits, hyphens and dots',
    ],
  ])('%s', (_, change, reason) => {
    expect(withStep(() => change)).toEqual(['KV8111', reason]);
  });

  test('but not when the steps do the same on different hosts', () => {
    expect(withStep(() => ({ id: 'more', hosts: ['master-1'] }))).toBe('back-up');
  });
});

test('the steps of a master that is named later have ids that --until can name', () => {
  const steps = withdraw(cluster as KubeadmRunbookCluster, { name: '$master', address: '' });
  expect(steps.map(({ id }) => id)).toEqual(['drain', 'balancer', 'stop-api']);
});

test.each(Object.entries(SHAPES))('%s: each script lists its steps for --until', (_, cluster) => {
  for (const script of scriptsOf(cluster).filter((text) => text.includes('--until'))) {
    const ids = /^ids='(.*)'$/m.exec(script)![1]!.split(' ');
    const steps = [...script.matchAll(/^step (\S+) /gm)].map(([, id]) => id);
    expect(ids).toEqual(steps);
    expect(new Set(ids).size).toBe(ids.length);
  }
});

test('a script lists its steps if --until names an unknown one', () => {
  expect(planOf(Operation.backUp(), shape).script()).toContain("ids='tools backup keys'");
});
