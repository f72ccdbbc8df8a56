/** `kvorum accept --by-hand` records only the changes that the operator means. */
import type { KubeadmProps } from 'kvorum/kubeadm';

import { formatRows } from '../../lib/changes/change-report';
import { adopted, changed, outputOf } from '../cluster/changed-programs';
import type { Program } from '../cluster/changed-programs';
import { kubeadm, lab } from '../kubeadm/clusters';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { kvorum } from './kvorum';

const folder = freshFolder();
silentStderr();

const program =
  (props: Partial<KubeadmProps> = {}): Program =>
  (app) =>
    void lab(app, kubeadm({ phase: 'steady', ...props }));

const FLAGS = { extraArgs: { etcd: { 'snapshot-count': '5000' }, scheduler: { v: '3' } } };
const REGISTRY = { imageRepository: 'registry.example.org/k8s' };

/** Accepts with these options, and lists the settings that the next plan has. */
function accept(props: Partial<KubeadmProps>, ...options: readonly string[]) {
  const lock = adopted(program(), folder());
  const { app } = changed(program(props), lock);
  const result = kvorum('accept', ...options, '--lock', lock, '--output', app.kvorumOutdir);
  return { ...result, left: changed(program(props), lock).text.match(/(?<=kubeadm {2})\S+/g) ?? [] };
}

test('several changes must be named', () => {
  const { code, err, left } = accept(FLAGS, '--by-hand', 'etcd');
  expect([code, left]).toEqual([1, ['extraArgs.etcd', 'extraArgs.scheduler']]);
  expect(err).toMatch(/--only extraArgs\.etcd: .*\n.*--only extraArgs\.scheduler: /);
});

test.each([
  [['extraArgs.etcd'], ['extraArgs.scheduler', 'imageRepository']],
  [['imageRepository'], ['extraArgs.etcd', 'extraArgs.scheduler']],
  [['reconfigure-control-plane'], ['imageRepository']],
  [['extraArgs', 'imageRepository'], []],
])('--only %j leaves %j in the plan', (names, left) => {
  const only = names.flatMap((name) => ['--only', name]);
  expect(accept({ ...FLAGS, ...REGISTRY }, '--by-hand', 'done', ...only)).toMatchObject({ code: 0, left });
});

test('a single change needs no name, and what a step delivers stays in the plan', () => {
  const { code, out, left } = accept({ ...REGISTRY, mastersSchedulable: true }, '--by-hand', 'done');
  expect([code, left]).toEqual([0, []]);
  expect(out).toMatch(/recorded kubeadm imageRepository[^]*stay in the plan: .*mastersSchedulable/);
});

test.each([
  [['--by-hand', 'done', '--only', 'encryption'], 'has no change encryption'],
  [['--only', 'imageRepository'], '--only requires --by-hand'],
  [[], 'use --by-hand with a reason'],
])('with %j, a manual change is not recorded', (options, message) => {
  const { err, left } = accept(REGISTRY, ...options);
  expect([err, left]).toEqual([expect.stringContaining(message), ['imageRepository']]);
});

test('a file with keys holds back no flag, and the runbook neither copies nor mounts any file', () => {
  const notes = { path: '/etc/kubernetes/own/notes.yaml', content: 'kept' };
  const key = { flag: 'service-account-signing-key-file', path: '/etc/kubernetes/own/signing.key', content: 'key' };
  const { app, text } = changed(
    program({ files: [key, notes], ...FLAGS }),
    adopted(program({ files: [notes] }), folder()),
  );
  expect(text).toMatch(/files\[0\]\.path .* by hand/);
  const script = outputOf(app, 'lab/runbooks/reconfigure-control-plane.sh');
  expect(script).toContain(`mountPath: ${notes.path}`);
  expect(script).not.toMatch(/signing\.key|-notes\.yaml/);
});

test('a row shows the lines in which two texts differ, on one line', () => {
  const before = '.:53 {\n    forward . /etc/resolv.conf\n}\n';
  const after = `${before}corp.example.org:53 {\n    forward . 10.0.0.53\n}\n`;
  expect(
    formatRows([{ subject: 'ConfigMap coredns', property: 'data.Corefile', before, after, effect: 'in place' }]),
  ).toEqual(['~ ConfigMap coredns  data.Corefile  + "corp.example.org:53 {" + "forward . 10.0.0.53" + "}"']);
});
