/** `kvorum status`, `backup` and `run`. The scripts that would contact hosts are replaced by one that prints what it gets. */
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { freshFolder } from '../support/folders';
import { checkout, run } from './built';

const folder = freshFolder();
const at = (path: string): string => join(folder(), path);
function put(path: string, text = ''): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
}
const kvorum = (line: string, env = {}) =>
  run(process.execPath, [join(checkout, 'build/cli/main.js'), ...line.split(' ')], folder(), {
    HOME: at('home'),
    KUBECONFIG: '',
    ...env,
  });
const replaceScript = (path: string, code = 0): void =>
  put(`kvorum.out/${path}.sh`, `echo "$*|$KVORUM_RUN|\${KUBECONFIG##*/}"; exit ${code}`);

function synthesize(...names: readonly string[]): void {
  put(
    'main.cjs',
    `const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('kvorum');
    const { ExistingKubeadm, KubernetesVersion } = require('kvorum/kubeadm');
    const app = new ClusterApp();
    for (const [i, name] of ${JSON.stringify(names)}.entries()) {
      new MultiMasterCluster(app, name, {
        replicas: 3,
        distribution: new ExistingKubeadm({ kubernetesVersion: KubernetesVersion.of('1.34.3'), controlPlaneEndpoint: 'api.example.org:6443' }),
        infrastructure: new ExistingHosts({ masters: [1, 2, 3].map((n) => ({ name: 'm' + n, address: '192.0.2.' + n + i })) }),
      });
    }
    app.synth();`,
  );
  put('cdk8s.yaml', 'app: node main.cjs\n');
  mkdirSync(at('node_modules'));
  symlinkSync(checkout, at('node_modules/kvorum'));
  expect(run(process.execPath, ['main.cjs'], folder())).toMatchObject({ status: 0 });
}

describe('with one cluster', () => {
  beforeEach(() => synthesize('prod'));

  test("run lists the runbooks, shows a script's own help, and suggests a name", () => {
    expect(kvorum('run').stdout).toMatch(/^ {2}replace-master +Replaces a master that is lost permanently$/m);
    expect(kvorum('run replace-master --help').stdout).toContain('--dead MASTER');
    expect(kvorum('run replace-mastre')).toMatchObject({
      status: 64,
      stderr: expect.stringContaining('did you mean replace-master?'),
    });
    expect(kvorum('run ../runbooks/status').status).toBe(64);
  });

  test.each([
    ['status --json --lang ru', 'status', 4, '--json --lang ru'],
    ['backup prod --accept-host-keys', 'back-up', 10, '--accept-host-keys'],
    ['run replace-master.sh --dead m1 --output x', 'replace-master', 30, '--dead m1 --output x'],
  ])('%s starts its script without a valid program or lock', (line, script, code, options) => {
    replaceScript(`prod/runbooks/${script}`, code);
    put('main.cjs', 'syntax error');
    put('kvorum.lock.json', '<<<<<<< HEAD');
    const { status, stdout, stderr } = kvorum(line);
    expect([status, stdout.split('|')[0]]).toEqual([code, options]);
    expect(stderr).toContain('The program cannot run here');
  });

  test("a script gets the cluster's own kubeconfig, unless the operator has chosen one", () => {
    replaceScript('prod/runbooks/status');
    expect(kvorum('status')).toMatchObject({ stdout: '|npx kvorum run|\n', stderr: '' });
    put('home/.kvorum/prod.conf');
    expect(kvorum('status').stdout).toBe('|npx kvorum run|prod.conf\n');
    expect(kvorum('status', { KUBECONFIG: 'mine' }).stdout).toBe('|npx kvorum run|mine\n');
    put('home/.kvorum/owners/prod', 'identity theirs\n');
    put('kvorum.out/prod/runbooks/identity.txt', 'identity ours\n');
    expect(kvorum('status').stdout).toBe('|npx kvorum run|\n');
  });

  test.each(['status', 'verify'])('%s never reports success if nothing was checked', (command) => {
    replaceScript('prod/runbooks/status', 1);
    expect(kvorum(command).status).toBe(5);
    rmSync(at('kvorum.out/prod/runbooks'), { recursive: true });
    expect(kvorum(command)).toMatchObject({ status: 5, stderr: expect.stringContaining('so it cannot be checked') });
  });
});

test('of several clusters, status checks all, and a runbook needs the name of one', () => {
  synthesize('a', 'b');
  replaceScript('a/runbooks/status', 4);
  replaceScript('b/runbooks/status');
  expect(kvorum('status')).toMatchObject({
    status: 4,
    stdout: 'a\n|npx kvorum run --cluster a|\nb\n|npx kvorum run --cluster b|\n',
  });
  expect(['run status', 'status --json', 'run --cluster b status'].map((line) => kvorum(line).status)).toEqual([
    64, 64, 0,
  ]);
});
