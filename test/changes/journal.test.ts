import { EtcdVersion } from 'kvorum/etcd';
import { Operation } from 'kvorum/operations';

import { isOpenRun } from '../../lib/changes/journal';
import { Plan } from '../../lib/runbooks/plan';
import { scriptsOf, SHAPES } from '../runbooks/every-plan';
import { planOf } from '../runbooks/plan-of';
import { kubeadmShape } from '../runbooks/shapes';

const journalWith = (...steps: readonly string[]) =>
  steps.map((step) => `2026-12-01T10:00:01Z begins ${step}\n`).join('');

test.each([
  [['tools', 'backup', 'prepare', 'keys', 'copy-12', 'edits-master-0'], false],
  [['backup', 'etcd-image', 'raft-snapshot'], false],
  [['etcd-image', 'etcd-master-1'], true],
  [['backup', 'join-master-1'], true],
  [['backup-of-members'], true],
])('a run that began the steps %j is open: %s', (steps, isOpen) => {
  expect(isOpenRun(journalWith(...steps))).toBe(isOpen);
});

test('a run that has ended is not open, but the next one is', () => {
  const ended = `${journalWith('join')}END 0123\n`;
  expect([isOpenRun(ended), isOpenRun(ended + journalWith('join'))]).toEqual([false, true]);
});

test('in every runbook, exactly the steps that change something open a run', () => {
  const plans = jest.spyOn(Plan, '_of');
  Object.values(SHAPES).forEach(scriptsOf);
  // Only an upgrade to another etcd has the steps that prepare it.
  planOf(
    Operation.upgradeKubernetes({ to: '1.34.3' }),
    kubeadmShape(3, { kubernetes: '1.33', etcd: EtcdVersion.V3_5 }),
  );
  const acting = plans.mock.calls.flatMap(([, { steps }]) => steps).filter(({ commands }) => commands.length > 0);
  const wrong = acting.filter(({ id, isHarmless = false }) => isOpenRun(journalWith(id)) === isHarmless);
  expect(acting.map(({ id }) => id)).toContain('etcd-image');
  expect([...new Set(wrong.map(({ id, kind }) => `${id} (${kind})`))]).toEqual([]);
});
