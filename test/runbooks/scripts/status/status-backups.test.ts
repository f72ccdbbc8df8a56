/** What status.sh says about scheduled backups, and about restoring one. A conformance test covers the questions. */
import { readFileSync, rmSync } from 'node:fs';

import { kubeadmShape } from '../../shapes';
import { StoredHosts } from './stored-hosts';

const AT = '10.0.0.1';
const LOCAL = '~/.kvorum/backups/prod/20260301T100000Z/etcd.db';
let world: StoredHosts;
afterEach(() => world.end());

test.each([
  [
    'failed b1 container prepare: the disk is full',
    4,
    'scheduled-backup-failed',
    '(Job b1): container prepare: the disk is full',
  ],
  ['missed 2026-03-01T06:00:00Z', 4, 'scheduled-backup-missed', 'two runs since 2026-03-01T06:00:00Z'],
  ['suspended 2026-03-01T06:00:00Z', 0, 'scheduled-backup-suspended', 'is suspended'],
])('a scheduled backup: %s', async (answer, exitCode, id, words) => {
  world = new StoredHosts(kubeadmShape(1));
  world.keep('run-scheduled-backup.sh', '');
  world.answer(AT, `scheduled-backup kube-system etcd-backup ${answer}`);
  const repair = {
    runbooks: ['run-scheduled-backup'],
    action: `./run-scheduled-backup.sh --cron-job kube-system/etcd-backup --fixes ${id}:kube-system/etcd-backup`,
  };
  expect(JSON.parse((await world.look(['--json'])).stdout)).toMatchObject({
    exitCode,
    findings: [{ id, message: expect.stringContaining(words), repair }],
  });
});

test('CronJobs that cannot be listed are a note', async () => {
  world = new StoredHosts(kubeadmShape(1));
  world.keep('fails-cronjobs', 'error: timed out\n');
  await world.expectVerdict(0, [['the scheduled backups could not be checked: timed out', './status.sh']]);
});

const installAndRestore = (snapshot: string): string =>
  `npx kvorum restore ${snapshot} in the project folder installs the masters and restores the data. Without Node: ` +
  `../apply.sh --create-cluster master-1 && ./restore-cluster.sh --snapshot ${snapshot} && ./status.sh`;
const FETCH = `./fetch-backup.sh downloads the newest off-cluster copy, and prints its path, SNAPSHOT. Use ${LOCAL} instead if that is newer.`;

test.each([
  ['that the user installs', {}, false, `./restore-cluster.sh --snapshot ${LOCAL}`],
  ['that apply.sh installs', { installer: 'apply.sh' }, false, installAndRestore(LOCAL)],
  ['with an off-cluster copy', { installer: 'apply.sh' }, true, `${FETCH} ${installAndRestore('SNAPSHOT')}`],
])('empty masters %s get all steps of the restore', async (_, props, hasCopy, advice) => {
  world = new StoredHosts(kubeadmShape(1, props));
  if (hasCopy) world.keep('fetch-backup.sh', '');
  rmSync(world.path(`disks/${AT}/etc/kubernetes`), { recursive: true });
  world.stop(AT, 'etcd', 'kubelet', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler');
  await world.expectVerdict(4, [['no master that answers has etcd data', `permanently: ${advice}`]]);
});

test.each([
  ['has data', 'true', 'the masters that answer are new machines', 'npx kvorum restore --from-disk'],
  ['is empty', 'false', 'no master that answers has etcd data', `${LOCAL} && ./status.sh`],
])('a new machine in a cloud whose etcd disk %s gets the matching restore', async (_, hasData, finding, advice) => {
  world = new StoredHosts(kubeadmShape(1, { installer: 'hosts/apply.sh', _machineScript: 'apply.sh' }));
  world.isLive = true;
  // A stub host has no block devices.
  const ssh = readFileSync(world.path('programs/ssh'), 'utf8');
  world.remove('programs/ssh');
  world.keep('programs/ssh', ssh.replace('sed -u', `$& -e 's/has_kept_data() {/& ${hasData}; return/'`), 0o755);
  rmSync(world.path(`disks/${AT}/etc/kubernetes`), { recursive: true });
  world.stop(AT, 'etcd', 'kubelet', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler');
  await world.expectVerdict(4, [[finding, advice]]);
});
