import { KubernetesVersion } from 'kvorum/kubeadm';
import type { IMachinePart } from 'kvorum/machine';
import type { ClusterRecord } from 'kvorum/operations';

import { entryDigest } from '../../../lib/changes/rows/machine-configs';
import { machineConfigEffect } from '../../../lib/kubeadm/changes/machine-config-effects';
import { compareClusters } from '../../../lib/plan/compare-clusters';
import { takeChanges } from '../../../lib/plan/delivered-changes';
import { recordOf } from '../../changes/records';
import { kvorum } from '../../cli/kvorum';
import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import type { Program } from '../../cluster/changed-programs';
import { ofKubeadm } from '../../cluster/deployed-programs';
import { newFolder, freshFolder, removeFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { debianCluster } from '../debian-cluster';

const deployed = newFolder();
const folder = freshFolder();
silentStderr();

const program =
  (props: Parameters<typeof debianCluster>[1] = {}, hosts: Parameters<typeof debianCluster>[2] = {}): Program =>
  (app) =>
    debianCluster(app, { phase: 'steady', ...props }, hosts);
const worker = { name: 'w1', address: '10.77.0.21' };

let lock: string;
beforeAll(() => void (lock = adopted(program(), deployed)));
afterAll(() => removeFolder(deployed));

it('a kubelet setting is a row for apply.sh', () => {
  const { app, code, text } = changed(program({}, { workers: [{ ...worker, kubelet: { maxPods: 50 } }] }), lock);
  expect([code, text.match(/^ +~ .*/gm)]).toEqual([
    2,
    [
      expect.stringMatching(
        /machine w1 +updates hosts over SSH, one at a time; restarts kubelet; \/etc\/kvorum\/patches\/kubelet/,
      ),
    ],
  ]);
  expect(kvorum('plan', '--lock', lock, '--output', app.kvorumOutdir).out).toContain('run apply.sh');
});

it.each([
  [['/etc/hosts'], '/etc/hosts'],
  [['/etc/hosts', '/etc/kvorum/join.sh'], '/etc/hosts; only for new machines: /etc/kvorum/join.sh'],
  [['/etc/hosts', 'containerd.service'], 'restarts containerd; /etc/hosts, containerd.service'],
  [['/etc/containerd/config.toml'], 'restarts containerd; /etc/containerd/config.toml'],
  [
    ['/etc/kvorum/kubelet-flags', '/etc/chrony/chrony.conf'],
    expect.stringMatching(/^restarts kubelet, the time service; /),
  ],
  [['/etc/keepalived/keepalived.conf'], '/etc/keepalived/keepalived.conf'],
])('the row for %j has the note: %s', (entries, note) => {
  const record = recordOf(program());
  expect(machineConfigEffect({ before: record, after: record }, 'w1', entries)).toEqual({
    effect: 'needs apply.sh',
    note,
  });
});

it('a removed worker and a new flag are rejected with the edit that comes first', () => {
  const { app, text } = changed(program({ extraArgs: { apiServer: { v: '4' } } }, { workers: [] }), lock);
  const advice = /Apply this first: [^.]*w1[^.]*\. Until that is recorded, revert this in the program: .*apiServer/;
  expect(text).toMatch(advice);
  expect(kvorum('accept', '--lock', lock, '--output', app.kvorumOutdir).err).toMatch(advice);
});

it("a worker's new address is a row, which is delivered with its machine config", () => {
  const before = recordOf(program());
  const after = recordOf(program({}, { workers: [{ ...worker, address: '10.77.0.22' }] }));
  const { taken, left } = takeChanges(before, after, ({ delivery }) => delivery === 'host update');
  expect(taken).toContainEqual(
    expect.objectContaining({ before: '10.77.0.21', after: '10.77.0.22', effect: 'replaces nodes' }),
  );
  expect(left.filter(({ delivery }) => delivery !== 'none')).toEqual([]);
});

describe("a host's row lists only its own files", () => {
  const file = (name: string): IMachinePart => ({
    name,
    bind: (machine) => machine.addFile({ path: `/etc/${name}`, contents: '' }),
  });
  const recordWith = (shared: string[], own: string[]) =>
    recordOf(program({}, { parts: shared.map(file), workers: [{ ...worker, parts: own.map(file) }] }));
  const notes = (before: ClusterRecord, after: ClusterRecord) =>
    ['m1', 'w1'].map(
      (host) => compareClusters(before, after).find(({ subject }) => subject === `machine ${host}`)?.note,
    );

  it('when files are added, or leave some hosts', () => {
    expect(notes(recordWith([], []), recordWith(['all'], ['db']))).toEqual(['/etc/all', '/etc/all, /etc/db']);
    expect(notes(recordWith(['db'], []), recordWith(['all'], ['db']))).toEqual(['/etc/all, /etc/db', '/etc/all']);
  });

  it('with a lock that does not say which hosts have a file', () => {
    const record = { ...recordWith([], ['db']), unknown: ['entryHosts'] };
    const machines = { ...record.machines, '/etc/db': entryDigest(record.machines!['/etc/db'], 'w1')! };
    expect(notes({ ...record, machines }, recordWith(['all'], ['db']))).toEqual(['/etc/all', '/etc/all']);
  });
});

it('a label reaches only new machines', () => {
  const { text } = changed(program({}, { workers: [{ ...worker, labels: { team: 'a' } }] }), lock);
  expect(text).toMatch(/machine w1 +existing machines are not changed; \/etc\/kvorum\/kubeadm.yaml/);
  expect(text).not.toContain('apply.sh');
});

it('a kubelet setting on hosts with Ignition reaches only new machines', () => {
  const { text } = changed(ofKubeadm(3, { kubelet: { maxPods: 50 } }), adopted(ofKubeadm(3), folder()));
  expect([text.includes('existing machines are not changed'), text.includes('apply.sh')]).toEqual([true, false]);
});

it('an upgrade loads the image archives on all hosts before it changes one', () => {
  const { app } = changed(
    program({ kubernetesVersion: KubernetesVersion.of('1.34.4'), imageArchives: ['/opt/new.tar'] }),
    lock,
  );
  const script = outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh');
  expect(script).toMatch(/^step images .*m1 m2 m3 w1[^]*^step kubeadm /m);
});

it('status.sh expects the accepted labels, and a new master gets those that need the API', () => {
  const labels = { 'node-role.kubernetes.io/pending': '' };
  const pending = changed(program({}, { workers: [{ ...worker, labels }] }), lock).app;
  expect(outputOf(pending, 'lab/runbooks/status.sh')).not.toContain('io/pending');
  expect(outputOf(pending, 'lab/runbooks/replace-master.sh')).not.toContain('do_mark_node');
  const labeled = program({ mastersSchedulable: true }, { workers: [{ ...worker, labels }] });
  const accepted = changed(labeled, adopted(labeled, folder())).app;
  expect(outputOf(accepted, 'lab/runbooks/status.sh')).toContain('io/pending');
  expect(outputOf(accepted, 'lab/runbooks/replace-master.sh')).toContain('do_mark_node');
});

it('an upgrade checks all hosts before its first change', () => {
  const { app } = changed(program({ kubernetesVersion: KubernetesVersion.of('1.34.4') }), lock);
  const script = outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh');
  expect(script).toContain('--runbook-step checks m1 m2 m3 w1 ');
  const kinds = [...script.matchAll(/^step \S+ (\w+)/gm)].map(([, kind]) => kind!);
  const earlier = kinds.slice(0, kinds.indexOf('check_hosts'));
  expect(kinds).toContain('check_hosts');
  expect(earlier.filter((kind) => script.includes(`\ndo_${kind}() {`))).toEqual(['find_tools', 'back_up']);
});

it('an upgrade downloads the binaries, and apply.sh finds the runbook in the plan', () => {
  const { app } = changed(program({ kubernetesVersion: KubernetesVersion.of('1.34.4') }), lock);
  const script = outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh');
  expect([script.match(/--runbook-step \w+/g), script.includes('--programs')]).toEqual([
    ['--runbook-step checks', '--runbook-step kubeadm', '--runbook-step kubelet'],
    false,
  ]);
  expect(outputOf(app, 'lab/plan.json')).toMatch(/^ {2}"runbooks": \{\n {4}"upgrade-kubernetes": /m);
});
