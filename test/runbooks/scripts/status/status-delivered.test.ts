/** status.sh compares a kubeadm host with what was delivered to it. */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';

import { Operation } from 'kvorum/operations';

import { withRecord } from '../../../../lib/kubeadm/runbooks/host-state/compare';
import { planOf } from '../../plan-of';
import { kubeadmShape } from '../../shapes';
import { recordHost } from '../recorded-host';
import { withoutFixes } from './advised-repairs';
import { MANIFESTS } from './status-hosts';
import { StoredHosts } from './stored-hosts';

const AT = '10.0.0.2';
const CONFIG = 'var/lib/kubelet/config.yaml';
const REPAIR = './repair-host.sh --node master-2';
const SHAPE = kubeadmShape(3);
let world: StoredHosts;

beforeEach(() => {
  world = new StoredHosts(SHAPE);
  world.write(AT, CONFIG, 'containerRuntimeEndpoint: unix:///run/containerd/containerd.sock\n');
  recordHost(world, AT, 'start');
});
afterEach(() => world.end());

/** The exit code, and the findings. */
async function look(): Promise<readonly (string | number | null)[]> {
  const { code, stdout } = await world.look();
  return [
    code,
    ...withoutFixes(stdout)
      .split('\n')
      .filter((line) => line.startsWith('!')),
  ];
}
const finding = (what: string, next = REPAIR): unknown => expect.stringMatching(new RegExp(`${what}.* ${next}$`));

test('recorded changes are not findings', async () => {
  recordHost(world, AT, 'begin');
  world.write(AT, CONFIG, 'maxPods: 50\n');
  world.write(AT, 'etc/kubernetes/audit/policy.yaml', 'rules: []\n');
  recordHost(world, AT, 'end');
  expect(await look()).toEqual([0]);
});

test('changed, missing and added files are problems, also after another change was recorded', async () => {
  world.write(AT, CONFIG, '');
  world.remove(`disks/${AT}/etc/kubernetes/pki/sa.pub`);
  world.write(AT, 'etc/systemd/system/kubelet.service.d/99-debug.conf', '[Service]\n');
  recordHost(world, AT, 'begin');
  recordHost(world, AT, 'end');
  expect(await look()).toEqual(
    expect.arrayContaining([
      4,
      finding('sa.pub was delivered, but is missing'),
      finding('99-debug.conf changes a service'),
      finding('config.yaml differs from what was delivered'),
    ]),
  );
});

test('an edited manifest is one problem, until it is accepted', async () => {
  world.write(AT, `${MANIFESTS}/kube-scheduler.yaml`, 'metadata:\n  name: kube-scheduler\n# edited\n');
  const { code, stdout } = await world.look();
  expect([code, ...withoutFixes(stdout).match(/^[! ] .*/gm)!]).toEqual([
    4,
    finding('the manifest of kube-scheduler differs', `${REPAIR} --manifest kube-scheduler`),
    finding('accept it instead', `add /${MANIFESTS}/kube-scheduler.yaml'`),
  ]);
  recordHost(world, AT, 'start');
  expect(await look()).toEqual([0]);
});

test.each([
  ['failed', '2026-12-22T00:00:09Z fails\n', './replace-master.sh --dead master-2'],
  ['was interrupted', '', REPAIR],
])('the advice after a repair that %s', async (_, end, next) => {
  world.write(AT, CONFIG, '');
  world.keep('repair-host.journal', `2026-12-22T00:00:00Z repair-host plan --node master-2\n${end}`);
  expect(await look()).toEqual([4, finding('config.yaml differs', next)]);
});

test('a master that keeps the quorum is not given up after a failed repair', async () => {
  world.write(AT, CONFIG, '');
  world.keep(
    'repair-host.journal',
    '2026-12-22T00:00:00Z repair-host plan --node master-2\n2026-12-22T00:00:09Z fails\n',
  );
  world.power('10.0.0.1', false);
  expect(await look()).toContainEqual(
    finding('config.yaml differs.*Check again when the others are healthy:', './status.sh'),
  );
});

test('an interrupted change and a host without a record are notes', async () => {
  world.write('10.0.0.1', 'etc/kubernetes/kubelet.conf');
  for (const command of ['start', 'begin']) recordHost(world, '10.0.0.3', command);
  world.write('10.0.0.3', CONFIG, 'half of a change');
  expect(await look()).toEqual([
    0,
    expect.stringContaining('master-3: its files were not compared, because a change is in progress'),
    expect.stringContaining('master-1: its files were not compared, because the host has no record'),
  ]);
});

test.each([
  ['containerd', 'ActiveState=inactive', 'containerd should run, but does not'],
  ['kubelet', 'ActiveState=activating\nSubState=auto-restart\nNRestarts=9', 'It fails at every start'],
])('%s with %j needs the repair', async (unit, state, what) => {
  world.write(AT, 'units', `Id=${unit}.service\nLoadState=loaded\n${state}\n`);
  expect((await look()).slice(0, 2)).toEqual([4, finding(what)]);
});

test('a host that has joined and has no Node needs the repair', async () => {
  world.showNodes([{ name: 'master-1' }, { name: 'master-3' }]);
  expect(await look()).toEqual([4, finding('master-2 has joined, but its Node is gone')]);
});

test('the only master with the delivered flags is not blamed for differing from the others', async () => {
  for (const address of ['10.0.0.1', AT]) {
    recordHost(world, address, 'start');
    world.write(address, `${MANIFESTS}/kube-scheduler.yaml`, '    - --v=1\n    - --address=0.0.0.0\n');
  }
  world.write('10.0.0.3', `${MANIFESTS}/kube-scheduler.yaml`, '    - --v=1\n');
  expect((await look()).join()).toMatch(/^4,! master-1, master-2: the manifest[^!]*$/);
});

test('a new machine in place of a master gets one advice: to replace the master', async () => {
  rmSync(world.path(`disks/${AT}/etc/kubernetes`), { recursive: true });
  rmSync(world.path(`disks/${AT}/var/lib/kvorum`), { recursive: true });
  world.stop(AT, 'etcd', 'kubelet', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler');
  expect(await look()).toEqual([
    4,
    finding('this host is a new machine.*is safe on master-1 master-3', './replace-master.sh --dead master-2'),
  ]);
});

test('a master without its label is a problem', async () => {
  world.showNodes([{ name: 'master-1' }, { name: 'master-2', isMaster: false }, { name: 'master-3' }]);
  expect(await look()).toEqual([4, finding('master-2: its Node has lost the role of a master')]);
});

test('an upgrade records what it changes, and a restart of etcd does not', () => {
  const recording = (operation: Operation): readonly string[] =>
    planOf(operation, kubeadmShape(3))
      .steps.filter(({ commands }) => JSON.stringify(commands).includes('record.sh begin'))
      .map(({ kind }) => kind);
  expect(recording(Operation.upgradeKubernetes({ to: '1.35.1' }))).toContain('upgrade_master');
  const settings = { configuration: 'kubernetesVersion: v1.34.4\n' };
  expect(recording(Operation.reconfigureControlPlane(settings))).toContain('apply_settings');
  expect(recording(Operation.rotateEncryptionKey({ to: 2 }))).toContainEqual(expect.stringMatching(/_keys$/));
  expect(recording(Operation.restoreCluster())).not.toContain('stop_etcd');
});

test('a step records what it changes, even if it ends early', () => {
  const [step] = planOf(Operation.repairApiServer(), kubeadmShape(3)).steps;
  const commands = [{ on: 'host', run: `echo 'maxPods: 50' > /${CONFIG}\nexit` }] as const;
  const [command] = withRecord({ ...step!, commands, changesHost: true }).commands;
  const lines = command !== undefined && 'run' in command ? command.run : '';
  execFileSync('bash', ['-s'], { input: lines.replace(/\/(etc|var\/lib)\//g, `${world.path(`disks/${AT}`)}$&`) });
  const record = 'var/lib/kvorum/delivered';
  expect([
    world.read(AT, `${record}/copies${world.path(`disks/${AT}`)}/${CONFIG}`),
    world.read(AT, `${record}/before`),
  ]).toEqual(['maxPods: 50\n', undefined]);
});

test('a step that only reads a delivered file keeps no record', () => {
  const [step] = planOf(Operation.repairApiServer(), kubeadmShape(3)).steps;
  const commands = [{ on: 'host', run: `cat /${CONFIG}` }] as const;
  expect(withRecord({ ...step!, commands, changesHost: false }).commands).toEqual(commands);
});
