/** A cluster of the lab gets more names, another key and an update, by the files of the synth and the commands alone. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { EtcdVersion } from 'kvorum/etcd';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { KubeadmRunbooks } from 'kvorum/operations';

import { ProcessWrites } from '../../../lib/app/writer/process-writes';
import type { WrittenPlan } from '../../../lib/changes/written-plan';
import { kvorum } from '../../cli/kvorum';
import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { Operator } from '../../clusters/operator';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { hosts, MASTERS, WORKERS } from '../../kubeadm/clusters';
import { AUTHORIZATION_FILES } from '../../kubeadm/webhook-files';
import { newFolder, removeFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

silentStderr();
// One program runs several times here.
jest.replaceProperty(ProcessWrites, 'isKept', false);

const taints = [{ key: 'example.org/storage', effect: 'NoSchedule' }] as const;
const workers = WORKERS.map((worker) => ({ ...worker, taints, kubelet: { maxPods: 77 } }));
const folder = newFolder();
const output = join(folder, 'kvorum.out');
const lock = join(folder, 'kvorum.lock.json');
let kubeadm: Partial<KubeadmProps> = {
  kubelet: { maxPods: 55 },
  files: AUTHORIZATION_FILES,
  folders: ['/run/konnectivity'],
  auditLog: { maxAge: 180 },
};
let cluster: KubeadmCluster;
let operator: Operator;

function synth(): void {
  const app = new ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: output, lock });
  clusterWith(() => nodeLocal(true), { phase: 'steady', kubeadm, infrastructure: hosts({ workers }) })(
    app,
    cluster.secrets,
  );
  app.synth();
}

function exitCodeOf(...words: readonly string[]): unknown {
  return kvorum(...words, '--lock', lock, '--output', output).code;
}

/** Changes the program, runs its runbook, which is killed once, and accepts the change. */
async function follow(change: Partial<KubeadmProps>, runbook: string, killAt: string): Promise<void> {
  kubeadm = { ...kubeadm, ...change };
  synth();
  const { runbooks } = JSON.parse(readFileSync(join(output, 'lab/plan.json'), 'utf8')) as WrittenPlan;
  await operator.runScript(join(output, `lab/runbooks/${runbook}.sh`), runbooks[runbook]!, { killAt, limit: 1500 });
  expect(exitCodeOf('accept')).toBe(0);
  synth();
  expect(exitCodeOf('plan')).toBe(0);
}

/** What a command prints on the masters, without repetitions. */
async function onMasters(command: string): Promise<readonly string[]> {
  const said = await Promise.all(
    MASTERS.map(({ name, address }) =>
      cluster.lab.shell(name, command.replaceAll('ITSELF', `--server=https://${address}:6443`)),
    ),
  );
  return [...new Set(said.map((text) => text.trim()))];
}

beforeAll(async () => {
  cluster = KubeadmCluster.of(
    clusterWith(() => nodeLocal(true), { kubeadm, infrastructure: hosts({ workers }) }),
    true,
  );
  await cluster.lab.boot();
  await cluster.lab.settle(600);
  operator = new Operator(cluster);
  synth();
  expect(exitCodeOf('accept', '--adopt')).toBe(0);
}, 1_500_000);

afterAll(async () => {
  await cluster.stop();
  removeFolder(folder);
  await operator.stop();
}, 200_000);

test('nodes have their taints and kubelet settings', async () => {
  const nodes = await operator.kubectl(
    'get',
    'nodes',
    '-o',
    'jsonpath={range .items[*]}{.status.capacity.pods} {.spec.taints[*].key}{"\\n"}{end}',
  );
  expect(nodes.trim().split('\n')).toEqual([
    ...MASTERS.map(() => '55 node-role.kubernetes.io/control-plane'),
    '77 example.org/storage',
  ]);
});

test('additional names in the certificate', async () => {
  const ask = 'kubectl ITSELF --tls-server-name=tunnel.example.org get --raw /livez 2> /dev/null || echo refused';
  expect(await onMasters(ask)).toEqual(['refused']);
  await follow(
    { certSANs: ['tunnel.example.org', '203.0.113.7'] },
    'reconfigure-control-plane',
    'certificate-master02',
  );
  expect(await onMasters(ask)).toEqual(['ok']);
}, 1_800_000);

test('a new encryption key for Secrets', async () => {
  for (const namespace of ['default', 'kube-public']) {
    await operator.kubectl('-n', namespace, 'create', 'secret', 'generic', 'old', '--from-literal=word=kept');
  }
  await operator.kubectl('patch', 'secret', 'old', '-p', '{"immutable":true}');
  expect(kvorum('secrets', 'init', cluster.secrets, '--encryption-key', '2').code).toBe(0);
  await follow({ encryptionKeyNumber: 2 }, 'rotate-encryption-key', 'write-master02');
  const key = readFileSync(join(cluster.secrets, 'encryption-key-2'), 'utf8').trim();
  expect(await onMasters('grep secret: /etc/kubernetes/encryption/config.yaml')).toEqual([`secret: "${key}"`]);
  expect(await onMasters("kubectl ITSELF get secrets -A -o 'jsonpath={.items[*].data.word}'")).toEqual([
    'a2VwdA== a2VwdA==',
  ]);
  expect(readFileSync(join(output, 'lab/runbooks/rotate-encryption-key.log'), 'utf8')).not.toContain(key);
  const restore = operator.runScript(join(output, 'lab/runbooks/restore-cluster.sh'), '', {
    args: ['--snapshot', operator.snapshot],
  });
  await expect(restore).rejects.toThrow(/exit code 10[^]*the snapshot needs key1/);
}, 3_000_000);

/** The lab does not run Flatcar. This stands in for its updater, and has an update for all hosts but the last. */
const UPDATE_ENGINE = `#!/bin/sh
if [ "$1" = -update ]; then [ "$(uname -n)" != master03 ] && touch /run/update-waits; exit; fi
if [ -e /run/update-waits ]; then echo CURRENT_OP=UPDATE_STATUS_UPDATED_NEED_REBOOT; else echo CURRENT_OP=UPDATE_STATUS_IDLE; fi
`;

test('master updates', async () => {
  const write = (host: string, path: string, text: string): void =>
    writeFileSync(join(cluster.lab.diskOf(host), path), text, { mode: 0o755 });
  await onMasters('rm -f /etc/os-release; echo VERSION=1 > /etc/os-release');
  await onMasters('mkdir -p /var/lib/kvorum/bin');
  for (const { name } of MASTERS) write(name, 'var/lib/kvorum/bin/update_engine_client', UPDATE_ENGINE);
  const firmware = async (): Promise<void> => {
    for (const name of ['master01', 'master02']) {
      await operator.untilOff(name, 600_000);
      await cluster.lab.cutPower(name);
      write(name, 'etc/os-release', 'VERSION=2\n');
      await cluster.lab.powerOn(name);
    }
  };
  const runbooks = new KubeadmRunbooks({
    name: 'lab',
    kubernetes: '1.34',
    etcd: EtcdVersion.V3_6,
    endpoint: 'api.lab.internal:8443',
    masters: MASTERS,
  });
  await Promise.all([operator.runPlan(runbooks.updateMasters(), { killAt: 'fetch-master02', limit: 900 }), firmware()]);
  expect(await onMasters('cat /etc/os-release')).toEqual(['VERSION=2', 'VERSION=1']);
  expect(await onMasters('readlink /etc/systemd/system/locksmithd.service')).toEqual(['/dev/null']);
}, 1_800_000);
