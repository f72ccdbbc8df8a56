/** What an `ExistingKubeadm` plans for unsaved edits and new hosts. */
import { ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { KubernetesVersion } from 'kvorum/kubeadm';

import { compareClusters } from '../../lib/plan/compare-clusters';
import { takeChanges } from '../../lib/plan/delivered-changes';
import { recordOf } from '../changes/records';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, edit, outputOf } from '../cluster/changed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { byHand, withWorker } from './existing-clusters';

const folder = freshFolder();
silentStderr();

const UPGRADED = byHand({ kubernetesVersion: KubernetesVersion.of('1.35.1') });
const plan = (program: Program) => changed(program, adopted(byHand(), folder()));

function planAfterImport(program: Program) {
  const lock = adopted(byHand(), folder());
  edit(lock, (text) => {
    const stored = JSON.parse(text);
    stored.clusters.prod.fields['kubeadm unsavedEdits'] = { value: 2, change: 'in place' };
    return JSON.stringify(stored);
  });
  return changed(program, lock);
}

test.each([
  ['nothing else', byHand(), 'save-settings'],
  ['a new worker', withWorker(), 'save-settings'],
  ['an upgrade', UPGRADED, 'upgrade-kubernetes'],
  ['more masters', byHand({}, { replicas: 5 }), 'scale-masters'],
  ['a new flag', byHand({ scheduler: { extraArgs: { v: '4' } } }), 'reconfigure-control-plane'],
])('unsaved edits and %s need one runbook', (_, program, runbook) => {
  const { text, app } = planAfterImport(program);
  expect([...new Set(text.match(/(?<=needs a runbook: )[a-z-]+/g))]).toEqual([runbook]);
  expect(Object.keys(JSON.parse(outputOf(app, 'prod/plan.json')).runbooks)).toEqual([runbook]);
});

test.each([
  ['an upgrade', byHand(), UPGRADED],
  ['a new flag', byHand(), byHand({ scheduler: { extraArgs: { v: '4' } } })],
  ['a new audit policy', byHand(), byHand({}, { audit: AuditPolicy.recommended() })],
  ['a removed audit policy', byHand({}, { audit: AuditPolicy.recommended() }), byHand()],
  ['more masters', byHand(), byHand({}, { replicas: 5 })],
  ['fewer workers', withWorker(), byHand()],
])('after the runbook for %s, nothing is left for a person', (_, from, to) => {
  const wanted = recordOf(to);
  const { record } = takeChanges(recordOf(from), wanted, ({ delivery }) => delivery === 'runbook');
  expect(compareClusters(record, wanted)).toEqual([]);
});

test('the kubeadm configuration has a row if no setting explains its change', () => {
  const wanted = recordOf(byHand());
  const subject = 'prod/kubeadm/kubeadm-config.yaml';
  const deployed = { ...wanted, objects: { ...wanted.objects, [`file/${subject}`]: '0123456789ab' } };
  expect(compareClusters(deployed, wanted)).toMatchObject([{ subject, delivery: 'person' }]);
});

test('an upgrade saves the edits that the lock lists before it compares', () => {
  const script = outputOf(planAfterImport(UPGRADED).app, 'prod/runbooks/upgrade-kubernetes.sh');
  expect(script).toMatch(/^configuration='apiVersion[^]*^step running .*\nstep configuration .*\nstep edits-/m);
});

test.each([
  ['upgrade-kubernetes', UPGRADED],
  ['scale-masters', byHand({}, { replicas: 5 })],
  ['replace-master', byHand()],
  ['rebuild-masters', byHand()],
])('%s compares the manifests before its first change, also with a lock that lists no edits', (name, program) => {
  const ids = outputOf(plan(program).app, `prod/runbooks/${name}.sh`).match(/(?<=^step )\S+/gm)!;
  expect(ids.join(' ')).toMatch(/^(members|others) tools backup kubectl (unlisted-nodes )?(edits-cp\d\S+ ){3}/);
});

test.each([
  ['a new worker', withWorker(), true],
  ['no new worker', byHand(), false],
  ['no runbooks', withWorker({}, { runbooks: false }), false],
])('the step that joins workers, with %s', (_, program, hasStep) => {
  expect(outputOf(plan(program).app, 'report.json').includes('"files/prod/runbooks/add-nodes.sh"')).toBe(hasStep);
});

test('a master joins with its own registration, which is no part of the ClusterConfiguration', () => {
  const { app, text } = plan(byHand({ nodeRegistration: { masters: { nodeIp: true, taints: [] } } }));
  expect(text).toContain('nothing changes');
  expect(outputOf(app, 'prod/runbooks/replace-master.sh')).toContain('"node-ip", value: "$address"}], taints: []');
});

test('a kubelet flag has one line', () => {
  const program = byHand({ nodeRegistration: { workers: { kubeletExtraArgs: { v: '4\nEND' } } } });
  expect(() => program(ClusterApp.forTesting())).toThrow(/nodeRegistration\.workers\.kubeletExtraArgs/);
});

test.each([
  ['--data-dir=/data/etcd', true],
  ['--data-dir=/var/lib/etcd', true],
  ['--data-dir=/data/etcd/copy', false],
])('with a moved folder, an etcd with %s is the member: %s', (flag, isMember) => {
  const program = byHand({ localEtcd: { dataDir: '/data/etcd' } });
  const script = outputOf(changed(program, adopted(program, folder())).app, 'prod/runbooks/restore-cluster.sh');
  const patterns = [...new Set(script.match(/[^'\n]*\.\*--data-dir[^']*/g))];
  expect(patterns.map((pattern) => new RegExp(pattern).test(`etcd ${flag}`))).toEqual([isMember, isMember]);
});
