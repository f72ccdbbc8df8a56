/** Single steps of `restore-cluster.sh`, each where it must act or stop, and where it must not. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';

import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const UID = '0b0e4c1e-5f0a-4d0b-9a53-7d1c2f3e4a5b';
const CONSENT = { after: 'Type prod', line: 'prod' };
const { address } = hosts(1)[0]!;
// Stub hosts have their own /var/lib, but not their own /run.
const script = planOf(Operation.restoreCluster(), kubeadmShape(1))
  .script()
  .replaceAll('/run/flannel', '/var/lib/flannel');

let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(1));
  world.keep('snapshot.db', `kube-system ${UID}`);
});
afterEach(() => world.end());

const runStep = (id: string, ...args: readonly string[]) =>
  world.run(onlySteps(script, new RegExp(`^${id}$`)), ['--snapshot', world.path('snapshot.db'), ...args], CONSENT);

describe('stop-etcd', () => {
  let etcd: ChildProcess;
  /** Starts a process that pgrep takes for etcd while it lives and the condition holds. */
  function startEtcd(command: string, condition = 'true'): void {
    etcd = spawn('sh', ['-c', command], { stdio: 'ignore' });
    world.write(address, 'etc/kubernetes/manifests/etcd.yaml');
    const isAlive = `grep -qs . /proc/${etcd.pid}/cmdline`;
    world.override('pgrep', `'-f '*--data-dir*) ${isAlive} && ${condition} && echo ${etcd.pid} || exit 1 ;;`);
  }
  afterEach(() => etcd.kill('SIGKILL'));

  it.each([
    ['SIGTERM', 'exec sleep 600'],
    ['SIGKILL', 'trap "" TERM; exec sleep 600'],
  ])('ends etcd with %s if the kubelet has booted without an API, and stops nothing', async (signal, command) => {
    startEtcd(command);
    expect(await runStep('stop-etcd')).toMatchObject({ code: 0 });
    expect(etcd.signalCode).toBe(signal);
  });

  it('sends no signal if the kubelet stops it', async () => {
    startEtcd('exec sleep 600', '[ -e "$DISK/etc/kubernetes/manifests/etcd.yaml" ]');
    expect(await runStep('stop-etcd')).toMatchObject({ code: 0, stdout: expect.stringContaining('      stop-etcd') });
    expect(etcd.signalCode).toBeNull();
  });
});

describe('stop-api', () => {
  let server: ChildProcess;
  afterEach(() => server.kill('SIGKILL'));

  // SIGTERM is the last resort after 35 seconds, so it shows that nothing has ended the process earlier.
  it.each([
    ['kills an API server that has closed its port', `echo 'users:(("haproxy",pid=1,fd=3))'`, 'SIGKILL'],
    ['waits for one that still listens', `echo 'users:(("kube-apiserver",pid=1,fd=3))'`, 'SIGTERM'],
    ['waits if ss fails', 'exit 1', 'SIGTERM'],
  ])('%s', async (_, listeners, signal) => {
    server = spawn('sleep', ['600'], { stdio: 'ignore' });
    const isAlive = `grep -qs . /proc/${server.pid}/cmdline`;
    world.override('pgrep', `*kube-*apiserver*) ${isAlive} && echo ${server.pid} || exit 1 ;;`);
    world.override('ss', `-Hlntp) ${listeners} ;;`);
    expect(await runStep('stop-api')).toMatchObject({ code: 0 });
    expect(server.signalCode).toBe(signal);
  });
});

it.each([
  ['the data and the keys of the snapshot', UID, 'key1', /^ok {4}verify: [^(]*$/m],
  ['other data', UID.replace('0b', 'ff'), 'key1', /todo .*does not have the snapshot's namespace/],
  ['a missing key', UID, 'key2', /todo .*Secrets are encrypted with key2/],
])('verify, with %s', async (_, uid, key, expected) => {
  world.write(address, 'etc/kubernetes/encryption/config.yaml', '- name: key1\n');
  world.override(
    'etcdctl',
    `'get /registry/namespaces/'*) echo ${uid} ;;\n'get /registry/secrets/ '*) echo k8s:enc:secretbox:v1:${key}:data ;;`,
  );
  expect((await runStep('verify', '--check')).stdout).toMatch(expected);
});

it.each([
  ['10.244.1.0/24', 'ok    pod-subnets'],
  ['10.244.2.0/24', 'todo  pod-subnets'],
])('flannel uses 10.244.1.0/24, and the restored Node has %s: %s', async (subnet, expected) => {
  world.write(address, 'var/lib/flannel/subnet.env', 'FLANNEL_SUBNET=10.244.1.1/24\n');
  world.override('etcdctl', `'get /registry/minions/'*) echo k8s ${subnet} ;;`);
  expect((await runStep('pod-subnets', '--check')).stdout).toContain(expected);
});
