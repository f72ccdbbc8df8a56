/** Other settings for a control plane that runs. */
import { ClusterApp } from 'kvorum';
import { AuditPolicy, AuditRule } from 'kvorum/audit';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import type { Plan } from 'kvorum/operations';
import { Operation } from 'kvorum/operations';

import type { ChangeResult, Program } from '../../cluster/changed-programs';
import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import { deckhouseShape, kubeadmShape, mastersAlone } from '../../runbooks/shapes';
import { refusals } from '../../support/errors';
import { foundOf } from '../../support/findings';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { kubeadm, lab } from '../clusters';

const RUNBOOK = 'lab/runbooks/reconfigure-control-plane.sh';
const CONFIGURATION = 'kubernetesVersion: v1.34.4\n';
const folder = freshFolder();
silentStderr();

function program(props: Partial<KubeadmProps> = {}, audit = AuditPolicy.recommended()): Program {
  return (app) => void lab(app, kubeadm(props), { audit });
}

const change = (to: Program, from = program()): ChangeResult => changed(to, adopted(from, folder()));

test('masters get their settings one at a time, each after the previous one works', () => {
  const plan = Operation.reconfigureControlPlane({ configuration: CONFIGURATION }).plan(kubeadmShape(3)) as Plan;
  const ids = plan.steps.map(({ id }) => id);
  expect(ids.slice(ids.indexOf('configuration'))).toEqual([
    'configuration',
    ...['master-1', 'master-2', 'master-3'].flatMap((name) => [`members-${name}`, `settings-${name}`, `works-${name}`]),
  ]);
});

test('masters with an external etcd get their settings while another master responds', () => {
  const plan = Operation.reconfigureControlPlane({ configuration: CONFIGURATION }).plan(mastersAlone(3)) as Plan;
  const ids = plan.steps.map(({ id }) => id);
  expect(ids.slice(ids.indexOf('settings-master-1') - 1)).toEqual(
    ['master-1', 'master-2', 'master-3'].flatMap((name, i) => [
      ...(i === 0 ? [] : [`members-${name}`]),
      ...[`before-settings-${name}`, `settings-${name}`, `works-${name}`],
    ]),
  );
});

test.each([
  ['a flag of the scheduler', { extraArgs: { scheduler: { v: '4' } } }, '- name: v\n'],
  ['the time until Pods leave', { nodeFailure: { evictAfter: '30s' } }, 'default-unreachable-toleration-seconds'],
])('%s: the runbook has the new settings', (_, props, expected) => {
  const { code, app } = change(program(props));
  expect(code).toBe(3);
  expect(outputOf(app, RUNBOOK)).toContain(expected);
});

test.each([
  ['10.0.0.11', 1],
  ['0.0.0.0', 0],
])('--bind-address=%s for all masters gives %d errors', (address, count) => {
  const app = ClusterApp.forTesting();
  program({ extraArgs: { scheduler: { 'bind-address': address } } })(app);
  expect(foundOf(app, 'KV6636')).toHaveLength(count);
});

test('the runbook delivers a changed audit policy', () => {
  const { app } = change(program({}, AuditPolicy.of([AuditRule.metadata({ namespaces: ['shop'] })])));
  expect(outputOf(app, RUNBOOK)).toMatch(/^policy='[^']*- shop/m);
});

test('the encryption of Secrets is left to the operator', () => {
  const { code, text, app } = change(program({ encryption: 'none' }));
  expect([code, text]).toEqual([3, expect.stringContaining('--only encryption')]);
  expect(outputOf(app, RUNBOOK)).toMatch(/^configuration='[^']*encryption-provider-config/m);
});

test('etcd gets its settings before anything is written, one member at a time while all are healthy', () => {
  const operation = Operation.reconfigureControlPlane({ configuration: CONFIGURATION, includesEtcd: true });
  const ids = (operation.plan(kubeadmShape(3)) as Plan).steps.map(({ id }) => id);
  expect(ids.slice(ids.indexOf('members-etcd-master-1'), ids.indexOf('configuration'))).toEqual([
    ...['master-1', 'master-2', 'master-3'].flatMap((name) => [`members-etcd-${name}`, `etcd-${name}`]),
    ...['members-etcd', 'disarm'],
  ]);
  expect((operation.plan(mastersAlone(3)) as Plan).steps.filter(({ id }) => id.includes('etcd'))).toEqual([]);
});

test('an upgrade comes first, and the settings keep the running version', () => {
  const { app } = change(
    program({ kubernetesVersion: KubernetesVersion.of('1.36.8'), extraArgs: { scheduler: { v: '4' } } }),
  );
  expect(outputOf(app, RUNBOOK)).toContain('/^kubernetesVersion: / { $2 = version }');
});

test('the runbook requires a kubeadm cluster and its configuration', () => {
  const operation = Operation.reconfigureControlPlane({ configuration: CONFIGURATION });
  expect(operation.plan(deckhouseShape(3))).toMatchObject({ code: 'KV8110' });
  expect(refusals(() => Operation.reconfigureControlPlane({ configuration: 'kind: Pod' }))).toEqual([
    expect.stringContaining('configuration'),
  ]);
});
