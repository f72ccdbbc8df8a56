/** The decisions of apply.sh, with a mock of ssh. The tests in the lab run it on real hosts. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import type { ExistingHostsProps } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { skipWithout } from '../../judges/shared';
import { freshFolder, modeOf, newFolder, removeFolder } from '../../support/folders';
import { hosts as ignitionHosts, kubeadm, lab } from '../clusters';
import { debianCluster } from '../debian-cluster';

skipWithout({ linux: true });

const PROGRAMS = {
  bootstrap: { phase: 'bootstrap' },
  steady: { phase: 'steady' },
  open: { phase: 'bootstrap', acceptJoins: true },
  none: { phase: undefined },
} as const;
type Phase = keyof typeof PROGRAMS | 'ignition';

const ADDRESSES = { m1: '10.77.0.11', m2: '10.77.0.12', m3: '10.77.0.13', w1: '10.77.0.21' };
const hosts = freshFolder();
const output = newFolder();
let ca: string;

beforeAll(() => {
  const secrets = join(output, 'secrets');
  initSecrets(secrets, 'ECDSA-P256');
  const synth = (name: string, props: Partial<KubeadmProps>, machines: Partial<ExistingHostsProps> = {}): void => {
    const app = new ClusterApp({
      outdir: join(output, name, 'dist'),
      kvorumOutdir: join(output, name, 'out'),
      lock: false,
    });
    const all = { ...props, secrets: ClusterSecrets.fromDirectory(secrets) };
    if (machines.masters === undefined) debianCluster(app, all);
    else lab(app, kubeadm(all), { infrastructure: ignitionHosts(machines) });
    app.synth();
  };
  for (const [name, props] of Object.entries(PROGRAMS)) synth(name, props);
  const masters = (['m1', 'm2', 'm3'] as const).map((name) => ({ name, address: ADDRESSES[name] }));
  synth('ignition', { phase: undefined }, { masters, workers: [{ name: 'w1', address: ADDRESSES.w1 }] });
  const certificate = readFileSync(join(output, 'steady/out/lab/ca.crt'), 'utf8');
  ca = btoa(certificate);
});
afterAll(() => removeFolder(output));
beforeEach(() => writeFileSync(join(hosts(), 'coredns'), 'm1\nm2\n'));

/** @param states The states of m1, m2, m3 and w1, with more lines of their inspections after a semicolon. */
function apply(phase: Phase | 'preview', states: readonly string[], ...args: readonly string[]) {
  Object.values(ADDRESSES).forEach((address, i) => {
    const [state, ...more] = states[i]!.split('; ');
    const facts = [`state ${state}`, ...more];
    const ofMember = ['kubeadm v1.34.3', 'kubelet v1.34.3', 'kubectl works', 'apiserver v1.34.3', 'api ready'];
    const defaults = [
      `ca ${ca}`,
      `time ${Math.round(Date.now() / 1000)}`,
      ...(state === 'member' ? ofMember : []),
    ].filter((one) => !facts.some((fact) => fact.split(' ')[0] === one.split(' ')[0]));
    if (state !== 'down') writeFileSync(join(hosts(), address), `${[...facts, ...defaults].join('\n')}\n`);
  });
  const env = { PATH: `${__dirname}:${process.env.PATH}`, HOSTS: hosts(), KVORUM_PROGRESS_SECONDS: '3600' };
  const { status, stdout, stderr } = spawnSync(join(output, phase, 'out/lab/apply.sh'), args, {
    env,
    encoding: 'utf8',
  });
  const log = existsSync(join(hosts(), 'log')) ? readFileSync(join(hosts(), 'log'), 'utf8') : '';
  const steps = Object.entries(ADDRESSES)
    .reduce((text, [name, address]) => text.replaceAll(address, name), log)
    .split('\n')
    .slice(0, -1);
  // The hosts are installed in parallel.
  const parallel =
    Math.max(
      0,
      steps.findIndex((step) => /^(prepare|network|create|token) /.test(step)),
    ) || (states.includes('empty') ? steps.length : 0);
  return { status, stdout, stderr, steps: [...steps.slice(0, parallel).sort(), ...steps.slice(parallel)].join(', ') };
}

const MEMBERS = ['member', 'member', 'member', 'member'];
const HAPROXY = '/etc/haproxy/haproxy.cfg';
const onHost = (name: keyof typeof ADDRESSES, suffix: string) => join(hosts(), `${ADDRESSES[name]}.${suffix}`);
const differ = (name: keyof typeof ADDRESSES, ...items: readonly string[]) =>
  writeFileSync(onHost(name, 'diff'), `${items.join('\n')}\n`);

/** Runs a function while the plan waits for a runbook. */
function whilePending<T>(runbook: string, run: () => T): T {
  const plan = join(output, 'steady/out/lab/plan.json');
  writeFileSync(plan, JSON.stringify({ changes: [], runbooks: { [runbook]: null } }, undefined, 2));
  try {
    return run();
  } finally {
    rmSync(plan);
  }
}

describe('a worker that does not answer', () => {
  const states = ['member', 'member', 'member', 'down'];
  beforeEach(() => differ('m2', HAPROXY));

  it.each(['none', 'steady', 'bootstrap'] as const)('is skipped, and the exit code says so: phase %s', (phase) => {
    expect(apply(phase, states)).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/^warning: w1: it does not answer, so it is skipped: .*No route to host/),
      stderr: expect.stringContaining('were skipped: w1.'),
      steps: expect.stringContaining('gate m2, install m2, finish m2'),
    });
  });

  it.each([
    ['it is named', 'none', states, ['m2', 'w1']],
    ['a master is silent too', 'none', ['member', 'member', 'down', 'down'], []],
    ['the cluster is new', 'bootstrap', ['empty', 'empty', 'empty', 'down'], []],
    [
      'a creation is continued',
      'none',
      ['member; creation unfinished', 'empty', 'empty', 'down'],
      ['--create-cluster'],
    ],
  ] as const)('stops the run if %s', (_, phase, given, args) => {
    const stderr = expect.stringContaining('cannot run commands as root');
    expect(apply(phase, given, ...args)).toMatchObject({ status: 1, stderr, steps: '' });
  });

  it('is not one that rejects the login', () => {
    writeFileSync(onHost('w1', 'denies'), '');
    const stderr = expect.stringContaining('Permission denied');
    expect(apply('none', MEMBERS)).toMatchObject({ status: 1, stderr, steps: '' });
  });
});

it.each([
  ['none', 'v1.34.3', 'cleanup w1, install w1'],
  ['ignition', 'v1.36.3', 'forget w1'],
] as const)('joins a host again that was reset: %s', (phase, version, first) => {
  expect(apply(phase, [`member; apiserver ${version}`, 'member', 'member', 'empty; reset yes'])).toMatchObject({
    status: 0,
    steps: `${first}, token m1, join w1, revoke m1, wait m1`,
  });
});

it('installs all hosts, and then joins the masters in order, and the workers', () => {
  expect(apply('bootstrap', ['empty', 'empty', 'empty', 'empty'])).toMatchObject({
    status: 0,
    steps:
      'install m1, install m2, install m3, install w1, create m1, token m1, join m2, join m3, join w1, revoke m1, expire m1, wait m1',
  });
  expect(readFileSync(join(hosts(), 'commands'), 'utf8')).not.toContain('0123456789abcdef');
});

describe('a lock-out on the last host', () => {
  beforeEach(() => differ('m1', HAPROXY));

  it.each(['member', 'empty'])('stops the run before any change, if that host is %s', (state) => {
    writeFileSync(onHost('w1', 'notes'), 'problem: no sudo\n');
    expect(apply('steady', [...MEMBERS.slice(1), state])).toMatchObject({
      status: 1,
      steps: '',
      stderr: expect.stringContaining('error: w1: no sudo'),
    });
  });

  it('is listed for kvorum apply', () => {
    writeFileSync(onHost('w1', 'notes'), 'problem: no sudo\n');
    expect(apply('steady', MEMBERS, '--list-changes').stdout).toContain('problem\tw1\tno sudo\n');
  });
});

it('continues an interrupted run', () => {
  expect(apply('bootstrap', ['member', 'joining', 'empty', 'member'])).toMatchObject({
    status: 0,
    steps: 'install m2, install m3, token m1, join m2, join m3, revoke m1, expire m1, wait m1',
  });
});

it('restarts CoreDNS if its Pods share a node', () => {
  writeFileSync(join(hosts(), 'coredns'), 'm1\nm1\n');
  expect(apply('bootstrap', ['member', 'member', 'member', 'member']).steps).toBe('expire m1, wait m1, spread m1');
});

it('waits for the Node of a host that has joined, but has not registered yet', () => {
  writeFileSync(join(hosts(), 'unregistered'), '1\n');
  expect(apply('open', MEMBERS)).toMatchObject({ status: 0, stderr: '', steps: 'wait m1' });
});

it('does not wait again for a node that has not become Ready', () => {
  writeFileSync(onHost('m1', 'wait-fails'), '');
  const stderr = 'wait went wrong\nNot all nodes became Ready: see BOOT.md.\n';
  expect(apply('open', MEMBERS)).toMatchObject({ status: 1, stderr, steps: 'wait m1' });
});

it('does not wait for the second CoreDNS Pod while only the first master is selected', () => {
  writeFileSync(join(hosts(), 'coredns'), 'm1\n\n');
  expect(apply('bootstrap', ['empty', 'empty', 'empty', 'empty'], 'm1')).toMatchObject({
    status: 0,
    steps: 'install m1, create m1, expire m1, wait m1',
  });
});

it("keeps the program's token with acceptJoins", () => {
  expect(apply('open', MEMBERS)).toMatchObject({ status: 0, steps: 'wait m1' });
});

it('joins a worker to a running cluster with a new token, from a master whose API is ready', () => {
  expect(apply('steady', ['member; api silent', 'member', 'down', 'empty'], 'w1')).toMatchObject({
    status: 0,
    steps: 'install w1, token m2, join w1, revoke m2, wait m2',
  });
});

it.each([
  ['1.7.24', true],
  ['2.2.1', true],
  ['1.7.28', false],
  ['2.1.10', false],
])('containerd %s gets a warning: %s', (version, isWarned) => {
  const { status, stdout } = apply('bootstrap', Array(4).fill(`empty; containerd ${version}`), '--check');
  expect([status, stdout.split(`containerd ${version} is not listed`).length - 1]).toEqual([0, Number(isWarned)]);
});

describe('without a phase', () => {
  const EMPTY = ['empty', 'empty', 'empty', 'empty'];
  const UNFINISHED = 'creation unfinished';
  const JOINS = 'token m1, join m2, join m3, join w1, revoke m1, expire m1, wait m1, clean m1';
  const create = (program: Phase, states: readonly string[], ...args: readonly string[]) =>
    apply(program, states, '--create-cluster', ...args);

  it('--create-cluster creates the cluster, and sends the token on standard input only', () => {
    expect(create('none', EMPTY)).toMatchObject({
      status: 0,
      steps: `install m1, install m2, install m3, install w1, prepare m1, create m1, network m1, ${JOINS}`,
    });
    const token = readFileSync(join(output, 'secrets/bootstrap-token'), 'utf8').trim();
    expect(readFileSync(join(output, 'none/out/lab/create/init.yaml'), 'utf8')).toContain(token);
    expect(modeOf(join(output, 'none/out/lab/create/init.yaml'))).toBe('0600');
    expect(readFileSync(join(hosts(), 'commands'), 'utf8')).not.toContain(token);
  });

  it('--create-cluster continues while the first master is still creating the cluster', () => {
    expect(create('none', [`joining; ${UNFINISHED}`, 'member', 'joining', 'empty'])).toMatchObject({
      status: 0,
      steps: expect.stringMatching(/^install m1, install m3, install w1, prepare m1, create m1, .*join m3.*clean m1$/),
    });
  });

  it('--create-cluster joins the masters that an interrupted run has left out', () => {
    expect(create('none', [`member; ${UNFINISHED}`, 'member', 'joining', 'member'])).toMatchObject({
      status: 0,
      steps: 'network m1, install m3, token m1, join m3, revoke m1, expire m1, wait m1, clean m1',
    });
  });

  it('the creation stays unfinished while a master has not joined', () => {
    expect(create('none', EMPTY, 'm1').steps).toBe('install m1, prepare m1, create m1, network m1, expire m1, wait m1');
  });

  it('--create-cluster does nothing to a finished cluster', () => {
    expect(create('none', MEMBERS)).toMatchObject({ status: 0, steps: '' });
  });

  it.each([
    ['a master does not answer', ['empty', 'down', 'empty', 'empty'], 'while m2 is unreachable'],
    ['a master has etcd data', ['empty', 'empty', 'foreign', 'empty'], 'while m3 is foreign'],
    ['another master has begun to join', ['empty', 'joining', 'empty', 'empty'], 'm1 would create a second cluster'],
    ['the first master has begun to join', ['joining', 'empty', 'empty', 'empty'], 'm1 has begun to join'],
    ['the first master was reinstalled', ['empty', 'member', 'member', 'member'], 'm1: a master joins a running'],
    ['another master was reinstalled', ['member', 'empty', 'member', 'member'], 'm2: a master joins a running'],
  ])('--create-cluster changes nothing if %s', (_, states, message) => {
    expect(create('none', states)).toMatchObject({ status: 1, stderr: expect.stringContaining(message), steps: '' });
  });

  it.each([[EMPTY], [[`member; ${UNFINISHED}`, 'member', 'empty', 'empty']]])(
    'a plain run on %j names --create-cluster, and --check-hosts passes',
    (states) => {
      expect(apply('none', states)).toMatchObject({
        status: 1,
        stderr: expect.stringContaining('apply.sh --create-cluster'),
        steps: '',
      });
      expect(apply('none', states, '--check-hosts')).toMatchObject({ status: 0, steps: '' });
    },
  );

  it('hosts with Ignition configs are not installed, and join in turn', () => {
    expect(create('ignition', EMPTY)).toMatchObject({
      status: 0,
      steps: `pause m2, pause m3, pause w1, prepare m1, create m1, network m1, ${JOINS}`,
    });
  });

  it('a later worker with an Ignition config gets a token, and members are left alone', () => {
    differ('m1', HAPROXY);
    expect(apply('ignition', ['member; apiserver v1.36.3', 'member', 'member', 'joining']).steps).toBe(
      'token m1, join w1, revoke m1, wait m1',
    );
  });

  it("a host with another cluster's Ignition config stops the creation", () => {
    expect(create('ignition', ['empty; ca b3RoZXI=', 'empty', 'empty', 'empty'])).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('m1: it belongs to a cluster with another CA'),
      steps: '',
    });
  });

  it('--check-boot names the hosts that do not answer', () => {
    expect(apply('ignition', ['empty', 'down', 'empty', 'down'], '--check-boot')).toMatchObject({
      status: 1,
      stderr: 'No answer over SSH from: m2 w1\n',
    });
    expect(apply('ignition', EMPTY, '--check-boot').status).toBe(0);
  });
});

it("rejects --create-cluster with phase: 'steady'", () => {
  expect(apply('steady', Array(4).fill('empty'), '--create-cluster')).toMatchObject({ status: 64, steps: '' });
});

it('--check-hosts reports the problems of hosts, but leaves them to a pending runbook', () => {
  const check = () => apply('steady', ['member', 'member', 'empty; problem swap is on', 'member'], '--check-hosts');
  expect(check()).toMatchObject({ status: 1, stderr: expect.stringContaining('m3: swap is on') });
  expect(whilePending('scale-masters', check).status).toBe(0);
});

describe('members', () => {
  it('get nothing if only the files for a join differ', () => {
    differ('m1', 'a banner', '/etc/kvorum/kubeadm.yaml', '/etc/kvorum/discovery.conf', 'unit kvorum-join.service');
    expect(apply('steady', MEMBERS)).toMatchObject({ status: 0, stdout: 'All hosts are up to date.\n', steps: '' });
  });

  it('are updated one at a time: workers first, and masters behind the gate', () => {
    for (const name of ['m1', 'm3', 'w1'] as const) differ(name, HAPROXY);
    expect(apply('steady', MEMBERS, '--check')).toMatchObject({
      stdout: expect.stringContaining(`To update on w1, m1, m3:\n  ${HAPROXY}\n`),
      steps: '',
    });
    expect(apply('steady', MEMBERS)).toMatchObject({
      status: 0,
      steps: 'install w1, finish w1, gate m1, install m1, finish m1, gate m3, install m3, finish m3',
    });
  });

  it('continue with the host that an earlier run left unfinished', () => {
    differ('w1', HAPROXY);
    expect(apply('steady', ['member', 'member; update unfinished', 'member', 'member']).steps).toBe(
      'gate m2, install m2, flags m2, finish m2, install w1, finish w1',
    );
  });

  it.each([
    ['gate', 'gate m1'],
    ['finish', 'gate m1, install m1, finish m1'],
  ])('are left alone once the step %s has failed', (step, steps) => {
    for (const name of ['m1', 'm2'] as const) differ(name, HAPROXY);
    writeFileSync(onHost('m1', `${step}-fails`), '');
    expect(apply('steady', MEMBERS)).toMatchObject({ status: 1, steps });
  });

  it('are left alone while another apply has locked a master', () => {
    differ('w1', HAPROXY);
    writeFileSync(onHost('m2', 'applied'), '');
    const stderr = expect.stringContaining('is running: process 7 on laptop has locked 10.77.0.12');
    expect(apply('steady', MEMBERS)).toMatchObject({ status: 1, steps: '', stderr });
    expect(apply('steady', MEMBERS, '--check')).toMatchObject({ status: 0 });
  });

  it('are left alone while a runbook holds the lock', () => {
    differ('w1', HAPROXY);
    writeFileSync(onHost('m3', 'busy'), '');
    expect(apply('steady', MEMBERS)).toMatchObject({
      status: 1,
      steps: '',
      stderr: expect.stringContaining('replace-master'),
    });
  });

  it.each([
    ['/etc/kvorum/pki/sa.key', 'restore the secrets'],
    ['/etc/kvorum/pki/etcd/ca.key', 'restore the secrets'],
    ['/etc/kubernetes/encryption/config.yaml', 'rotate-encryption-key'],
    ['/etc/kubernetes/authentication/config.yaml', 'reconfigure-control-plane'],
    ['/usr/local/bin/kubelet', 'upgrade-kubernetes'],
    ['/etc/systemd/system/var-lib-etcd.mount', 'rebuild-masters'],
    ['/etc/systemd/system/containerd.service.d/60-data-directory.conf', 'running containers'],
  ])('never get another %s', (path, advice) => {
    differ('w1', HAPROXY);
    differ('m2', path);
    expect(apply('steady', MEMBERS)).toMatchObject({
      status: 1,
      steps: '',
      stderr: expect.stringMatching(`m2: ${path} differs.*${advice}`),
    });
  });

  it('get a file that a later Kubernetes version added, but no other missing control-plane file', () => {
    const path = '/etc/kubernetes/authentication/config.yaml';
    writeFileSync(onHost('m2', 'absent'), '');
    differ('m2', path);
    expect(apply('steady', MEMBERS).status).toBe(0);
    expect(readFileSync(onHost('m2', 'installed'), 'utf8')).toBe(`${path}\n`);
    differ('m2', '/etc/kubernetes/encryption/config.yaml');
    expect(apply('steady', MEMBERS).stderr).toContain('rotate-encryption-key');
  });

  it('get nothing while the plan waits for a runbook', () => {
    expect(whilePending('scale-masters', () => apply('steady', MEMBERS)).status).toBe(0);
    differ('w1', HAPROXY);
    expect(whilePending('scale-masters', () => apply('steady', MEMBERS))).toMatchObject({
      status: 1,
      steps: '',
      stderr: expect.stringContaining('held back. Run the runbook scale-masters'),
    });
  });
});

it.each([[[]], [['--check-hosts']], [['--runbook-step', 'repair', 'w1']], [['--runbook-step', 'join', 'w1']]])(
  'a member with another node name gets no file: %j',
  (args) => {
    differ('w1', HAPROXY);
    const named = (name: string) => apply('steady', ['member', 'member', 'member', `member; node ${name}`], ...args);
    const stderr = expect.stringContaining('w1: the host at 10.77.0.21 has joined as the node db') as string;
    expect(named('db')).toMatchObject({ status: 1, steps: '', stderr });
    expect(named('w1').status).toBe(0);
  },
);

it('keys with other line ends do not count as changed', () => {
  apply('steady', MEMBERS, '--check');
  expect(readFileSync(join(hosts(), 'commands'), 'utf8')).toContain('--loose=/etc/kvorum/pki/');
});

it('lists the changes of members while a runbook is pending, and the hosts that it cannot compare', () => {
  differ('m1', HAPROXY, '/etc/kvorum/join.sh', '/etc/kvorum/pki/sa.key');
  const states = ['member', 'member', 'down', 'empty'];
  const { stdout, ...result } = whilePending('scale-masters', () => apply('steady', states, '--list-changes'));
  expect(result).toEqual({ status: 0, steps: '', stderr: '' });
  expect(stdout.trimEnd().split('\n')).toEqual([
    expect.stringMatching(/^unseen\tm3\t.*No route to host$/),
    expect.stringMatching(/^unseen\tw1\tit has not joined/),
    `changed\tm1\t${HAPROXY}`,
  ]);
});

describe('runbook steps', () => {
  const step = (states: readonly string[], ...args: readonly string[]) =>
    whilePending('scale-masters', () => apply('steady', states, '--runbook-step', ...args));
  const installed = (name: keyof typeof ADDRESSES) => readFileSync(onHost(name, 'installed'), 'utf8');

  it('join adds a master while another one is down, and does not start its keepalived', () => {
    differ('m3', HAPROXY, '/etc/keepalived/keepalived.conf', 'unit keepalived.service');
    expect(step(['down', 'member', 'empty', 'down'], 'join', 'm3')).toMatchObject({
      status: 0,
      steps: 'install m3, token m2, join m3, revoke m2',
    });
    expect(installed('m3')).toBe(`${HAPROXY}\n`);
  });

  it('join never creates a cluster', () => {
    expect(apply('bootstrap', Array(4).fill('empty'), '--runbook-step', 'join', 'm1')).toMatchObject({
      status: 1,
      steps: '',
    });
  });

  it('balancers starts the new keepalived last, delivers nothing else, and skips hosts that are down', () => {
    for (const name of ['m1', 'm2'] as const) differ(name, '/etc/keepalived/keepalived.conf', '/etc/containerd/x');
    expect(step(['member', 'member; virtual-ip running', 'member', 'down'], 'balancers')).toMatchObject({
      status: 0,
      steps: 'install m2, install m1',
      stderr: expect.stringContaining('warning: w1 is unreachable'),
    });
    expect(installed('m1')).toBe('/etc/keepalived/keepalived.conf\n');
  });

  it('repair needs no other host, and leaves keys alone', () => {
    differ('m1', HAPROXY, 'unit kubelet.service', '/etc/kvorum/pki/sa.key', '/usr/local/bin/kubelet');
    const states = ['member; api silent; time 1000', 'down', 'down', 'down'];
    expect(step(states, 'repair', 'm1', '--check').stdout).toBe(`m1: ${HAPROXY}\nm1: unit kubelet.service\n`);
    expect(step(states, 'repair', 'm1')).toMatchObject({ status: 0, steps: 'install m1' });
    expect(installed('m1')).toBe(`${HAPROXY}\nunit kubelet.service\n`);
  });

  it('repair restores a damaged binary, but does not upgrade the host', () => {
    const check = (facts: string) => step(['member', 'member', 'member', facts], 'repair', 'w1', '--check').stdout;
    expect(check('member; kubelet ')).toBe('w1: the Kubernetes binaries\n');
    expect(check('member; kubelet ; kubeadm v1.33.4')).toBe('');
  });

  it('kubeadm leaves the kubelet unchanged', () => {
    differ('w1', '/usr/local/bin/kubeadm', '/usr/local/bin/kubelet');
    expect(step(['down', 'down', 'down', 'member; kubelet v1.33.4'], 'kubeadm', 'w1').status).toBe(0);
    expect(installed('w1')).toBe('/usr/local/bin/kubeadm\n');
  });
});

it.each<readonly [string, Phase, readonly string[], readonly string[], string]>([
  [
    'a master does not answer',
    'bootstrap',
    ['empty', 'empty', 'down', 'empty'],
    [],
    'm1 cannot create the cluster while m3 is unreachable',
  ],
  [
    'a master that is not named does not answer',
    'bootstrap',
    ['empty', 'empty', 'down', 'empty'],
    ['m1'],
    'while m3 is unreachable',
  ],
  ['a master has etcd data', 'bootstrap', ['empty', 'foreign', 'empty', 'empty'], ['m1'], 'while m2 is foreign'],
  [
    'the first master was reinstalled',
    'bootstrap',
    ['empty', 'member', 'member', 'member'],
    [],
    'm1 would create a second cluster',
  ],
  ['the first master is left out', 'bootstrap', ['empty', 'empty', 'empty', 'empty'], ['m2'], 'Include m1'],
  ['no master is a member', 'steady', ['empty', 'down', 'empty', 'empty'], ['w1'], 'no reachable master is a member'],
  [
    'a master is new in a running cluster',
    'steady',
    ['member', 'member', 'empty', 'empty'],
    [],
    'm3: a master joins a running cluster through',
  ],
  [
    'a host is in another cluster',
    'steady',
    ['member; ca b3RoZXI=', 'member', 'member', 'empty'],
    ['w1'],
    'm1: it belongs to a cluster with another CA',
  ],
  [
    'a named master is new in a running cluster',
    'steady',
    ['member', 'member', 'empty', 'member'],
    ['m3'],
    'm3: a master joins a running cluster through',
  ],
  [
    'a new worker would be newer than the API servers',
    'steady',
    ['member; apiserver v1.33.4', 'member; apiserver v1.33.4', 'down', 'empty'],
    ['w1'],
    'new hosts would get Kubernetes v1.34.3, but m1 runs v1.33.4',
  ],
  [
    'a member has another version',
    'steady',
    ['member', 'member', 'member', 'member; kubelet v1.33.4'],
    [],
    'w1: kubelet is v1.33.4, but the program has v1.34.3. Use the runbook upgrade-kubernetes',
  ],
  ['a clock is wrong', 'steady', ['member', 'member', 'member', 'empty; time 1000'], [], 'w1: its clock differs'],
  [
    'a host reports a problem',
    'steady',
    ['member', 'member', 'member', 'empty; problem swap is on'],
    [],
    'w1: swap is on',
  ],
])('changes nothing if %s', (_, phase, states, args, message) => {
  expect(apply(phase, states, ...args)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(message),
    steps: '',
  });
});

it('folds equal warnings of several hosts into one', () => {
  const clock = 'empty; warning its clock';
  expect(apply('bootstrap', [clock, 'empty; warning its disk', clock, clock], '--check').stdout).toMatch(
    /^warning: m1, m3, w1: its clock\nwarning: m2: its disk\nChecks passed/,
  );
});

it('--check changes nothing, and a warning does not fail it', () => {
  expect(apply('bootstrap', ['empty; warning its clock', 'empty', 'empty', 'empty'], '--check')).toMatchObject({
    status: 0,
    stdout: 'warning: m1: its clock\nChecks passed. To install and join: m1 m2 m3 w1\n',
    steps: '',
  });
});

it.each([
  ['install', 'install m1, install m2, install m3, install w1'],
  ['join', 'install m1, install m2, install m3, install w1, create m1, token m1, join m2'],
])('stops when the step %s fails on a host', (step, steps) => {
  writeFileSync(join(hosts(), `${ADDRESSES.m2}.${step}-fails`), '');
  expect(apply('bootstrap', ['empty', 'empty', 'empty', 'empty'])).toMatchObject({
    status: 1,
    steps,
    stderr: expect.stringContaining(`m2: ${step} went wrong`),
  });
});

it('rejects an unknown host, and the output of a preview', () => {
  const empty = ['empty', 'empty', 'empty', 'empty'];
  expect(apply('bootstrap', empty, 'm4')).toMatchObject({ status: 64, steps: '' });
  const app = ClusterApp.forTesting({ kvorumOutdir: join(output, 'preview/out') });
  debianCluster(app);
  app.synth();
  expect(apply('preview', empty)).toMatchObject({ status: 1, stderr: expect.stringContaining('preview'), steps: '' });
});

it('a login banner is neither a changed file nor a fact about the host', () => {
  writeFileSync(join(hosts(), 'banner'), '/-------\nproblem reports go to the help desk\n');
  expect(apply('steady', MEMBERS, '--check')).toMatchObject({ status: 0, stdout: 'All hosts are up to date.\n' });
});

it.each([
  [255, /failed on m1\. The SSH connection to m1 has failed: check that the host is running and reachable\. Fix/],
  [1, /failed on m1\. Fix/],
])('a step that ends with exit code %i tells whether the host has stopped answering', (code, message) => {
  writeFileSync(join(hosts(), 'create.hook'), `exit ${code}\n`);
  const { status, stderr } = apply('none', ['empty', 'empty', 'empty', 'empty'], '--create-cluster');
  expect([status, stderr]).toEqual([1, expect.stringMatching(message)]);
});
