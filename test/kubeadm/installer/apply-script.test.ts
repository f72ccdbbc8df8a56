/** The decisions of apply.sh, with a mock of ssh. test/deep/stock-debian.test.ts runs it on real hosts. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';

import { initSecrets } from '../../../lib/cli/secrets-init';
import { freshFolder, newFolder, removeFolder } from '../../support/folders';
import { debianCluster } from '../debian-cluster';

type Phase = 'bootstrap' | 'steady';

const ADDRESSES = { m1: '10.77.0.11', m2: '10.77.0.12', m3: '10.77.0.13', w1: '10.77.0.21' };
const hosts = freshFolder();
const output = newFolder();
let ca: string;

beforeAll(() => {
  const secrets = join(output, 'secrets');
  initSecrets(secrets, 'ECDSA-P256');
  for (const phase of ['bootstrap', 'steady'] as const) {
    const app = new ClusterApp({
      outdir: join(output, phase, 'dist'),
      kvorumOutdir: join(output, phase, 'out'),
      lock: false,
    });
    debianCluster(app, { phase, secrets: ClusterSecrets.fromDirectory(secrets) });
    app.synth();
  }
  const certificate = readFileSync(join(output, 'steady/out/lab/ca.crt'), 'utf8');
  ca = createHash('sha256').update(certificate.replace(/\s/g, '')).digest('hex');
});
afterAll(() => removeFolder(output));
beforeEach(() => writeFileSync(join(hosts(), 'coredns'), 'm1\nm2\n'));

/** @param states The states of m1, m2, m3 and w1, with more lines of their inspections after a semicolon. */
function apply(phase: Phase | 'preview', states: readonly string[], ...args: readonly string[]) {
  Object.values(ADDRESSES).forEach((address, i) => {
    const [state, ...more] = states[i]!.split('; ');
    const facts = [`state ${state}`, ...more];
    const defaults = [`ca ${ca}`, `time ${Math.round(Date.now() / 1000)}`].filter(
      (one) => !facts.some((fact) => fact.split(' ')[0] === one.split(' ')[0]),
    );
    if (state !== 'down') writeFileSync(join(hosts(), address), `${[...facts, ...defaults].join('\n')}\n`);
  });
  const env = { PATH: process.env.PATH, HOSTS: hosts(), KVORUM_SSH: join(__dirname, 'ssh') };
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
  const installs = steps.filter((step) => step.startsWith('install '));
  return {
    status,
    stdout,
    stderr,
    steps: [...steps.slice(0, installs.length).sort(), ...steps.slice(installs.length)].join(', '),
  };
}

it('installs all hosts, and then joins the masters in order, and the workers', () => {
  expect(apply('bootstrap', ['empty', 'empty', 'empty', 'empty'])).toMatchObject({
    status: 0,
    steps: 'install m1, install m2, install m3, install w1, join m1, join m2, join m3, join w1, wait m1',
  });
});

it('continues an interrupted run', () => {
  expect(apply('bootstrap', ['member', 'joining', 'empty', 'member'])).toMatchObject({
    status: 0,
    steps: 'install m2, install m3, token m1, join m2, join m3, wait m1',
  });
});

it('restarts CoreDNS if its Pods share a node', () => {
  writeFileSync(join(hosts(), 'coredns'), 'm1\nm1\n');
  expect(apply('bootstrap', ['member', 'member', 'member', 'member']).steps).toBe('wait m1, spread m1');
});

it('joins a worker to a running cluster, and a master if it is named', () => {
  expect(apply('steady', ['down', 'member', 'empty', 'empty'], 'w1')).toMatchObject({
    status: 0,
    steps: 'install w1, token m2, join w1, wait m2',
  });
  expect(apply('steady', ['down', 'member', 'empty', 'empty'], 'm3').steps).toContain('install m3');
});

it('changes nothing on members, and lists what differs', () => {
  writeFileSync(join(hosts(), `${ADDRESSES.m2}.diff`), 'a banner\n/etc/kvorum/pki/sa.key\n');
  expect(apply('steady', ['member', 'member', 'member', 'member'])).toMatchObject({
    status: 0,
    stdout:
      'm2: already a member, so these differences are NOT applied:\n  /etc/kvorum/pki/sa.key\nAll hosts are members.\n',
    steps: '',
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
  [
    'no master is a member',
    'steady',
    ['empty', 'down', 'empty', 'empty'],
    ['w1'],
    'no master that answers is a member',
  ],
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
    ['member; ca 00', 'member', 'member', 'empty'],
    ['w1'],
    'm1: it belongs to a cluster with another CA',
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

it('--check changes nothing, and a warning does not fail it', () => {
  expect(apply('bootstrap', ['empty; warning its clock', 'empty', 'empty', 'empty'], '--check')).toMatchObject({
    status: 0,
    stdout: 'warning: m1: its clock\nChecks passed. To install and join: m1 m2 m3 w1\n',
    steps: '',
  });
});

it.each([
  ['install', 'install m1, install m2, install m3, install w1'],
  ['join', 'install m1, install m2, install m3, install w1, join m1, join m2'],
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
