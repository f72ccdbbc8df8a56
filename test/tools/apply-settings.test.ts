/** What `kvorum apply` makes of a full etcd, and of a change that was accepted by hand. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { KubeadmProps } from 'kvorum/kubeadm';
import { Lock } from 'kvorum/operations';
import { ClusterApp } from 'kvorum';

import { compareClusters } from '../../lib/plan/compare-clusters';
import { plansRepair } from '../../lib/tools/apply/health';
import { findLostChanges } from '../../lib/tools/apply/review/lost-changes';
import { kubeadm, lab } from '../kubeadm/clusters';
import { silentStderr } from '../support/stderr';

silentStderr();

function recordOf(etcd?: NonNullable<KubeadmProps['extraArgs']>['etcd']) {
  const app = ClusterApp.forTesting();
  lab(app, kubeadm({ phase: 'steady', extraArgs: { etcd } }));
  app.synth();
  return Lock.parse(readFileSync(join(app.kvorumOutdir, 'lab/shape.json'), 'utf8')).cluster('lab')!;
}

let plain: ReturnType<typeof recordOf>;
let larger: typeof plain;
beforeAll(() => {
  [plain, larger] = [recordOf(), recordOf({ 'quota-backend-bytes': '8589934592' })];
});

test('only a change of the quota repairs a full etcd, and it repairs nothing else', () => {
  const repairs = (after: typeof plain, id: string) =>
    plansRepair({ rows: compareClusters(plain, after) }, [
      { id, severity: 'problem', hosts: [], repair: { runbooks: [] } },
    ]);
  expect(['etcd-quota-exceeded', 'etcd-quota-low', 'disk-full'].map((id) => repairs(larger, id))).toEqual([
    true,
    true,
    false,
  ]);
  expect(repairs(recordOf({ 'snapshot-count': '5000' }), 'etcd-quota-exceeded')).toBe(false);
});

test.each([
  ['has just been accepted by hand', { byHand: 'done' }, 5, false],
  ['was accepted by hand before later changes', { byHand: 'done' }, 7, true],
  ['a runbook has made', { plan: '0123456789ab' }, 5, true],
])('a change that %s is listed as lost only if the cluster may lack it', async (_, accepted, number, isListed) => {
  const cluster = { name: 'lab', wanted: larger, deployed: { ...larger, accepted, revision: { number } } };
  const applied = { record: plain, revision: { number: 4 } };
  const { description } = await findLostChanges({ cluster }, { applied }, { changes: [], encrypted: [] });
  expect(description.includes('If lab was restored')).toBe(isListed);
});
