/** `kvorum status`, `backup` and `run`. The scripts that would contact hosts are replaced by one that prints what it gets. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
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

  test('an emergency runbook starts from the last output if the program has another version of the library', () => {
    replaceScript('prod/runbooks/replace-master', 30);
    put('app.json', JSON.stringify({ library: '10.0.0', errors: [] }));
    put('cdk8s.yaml', 'app: mkdir "$KVORUM_PLAN_FOLDER/1" && cp app.json "$KVORUM_PLAN_FOLDER/1"\n');
    expect(kvorum('plan').stderr).toContain('the program uses kvorum 10.0.0');
    expect(kvorum('run replace-master')).toMatchObject({ status: 30, stderr: expect.stringContaining('last output') });
  });

  describe('and a lock of a newer release', () => {
    function putNewerLock(version: number, masters: number): void {
      const { clusters } = JSON.parse(readFileSync(at('kvorum.out/prod/shape.json'), 'utf8'));
      const hosts = Object.fromEntries(Object.entries(clusters.prod.hosts).slice(0, masters));
      const prod = { ...clusters.prod, masters, hosts };
      put('kvorum.lock.json', JSON.stringify({ version, writer: '10.0.0', clusters: { prod } }));
    }

    test.each([3, 99])('an emergency runbook starts if the lock has version %d', (version) => {
      putNewerLock(version, 3);
      expect(kvorum('run replace-master --help')).toMatchObject({ status: 0 });
      replaceScript('prod/runbooks/replace-master', 30);
      expect(kvorum('run replace-master --dead m1')).toMatchObject({ status: 30 });
    });

    test('the runbook of a planned change starts only with --allow-downgrade', () => {
      putNewerLock(3, 1);
      expect(kvorum('run')).toMatchObject({ status: 0 });
      replaceScript('prod/runbooks/scale-masters', 30);
      expect(kvorum('run scale-masters')).toMatchObject({ status: 1, stderr: expect.stringContaining('npm install') });
      expect(kvorum('run --allow-downgrade scale-masters')).toMatchObject({ status: 30 });
    });
  });

  test("a script gets the cluster's own kubeconfig, unless the operator has chosen one", () => {
    replaceScript('prod/runbooks/status');
    expect(kvorum('status')).toMatchObject({ stdout: '|npx kvorum run|\n', stderr: '' });
    put('home/.kvorum/prod.conf');
    expect(kvorum('status').stdout).toBe('|npx kvorum run|prod.conf\n');
    expect(kvorum('status', { KUBECONFIG: 'mine' }).stdout).toBe('|npx kvorum run|mine\n');
    put('home/.kvorum/owners/prod', 'identity theirs\n');
    put('kvorum.out/prod/runbooks/identity.txt', 'identity ours\n');
    expect(kvorum('status --output kvorum.out').stdout).toBe('|npx kvorum run --output kvorum.out|\n');
  });

  test.each(['status', 'verify'])('%s never reports success if nothing was checked', (command) => {
    replaceScript('prod/runbooks/status', 1);
    expect(kvorum(command).status).toBe(5);
    rmSync(at('kvorum.out/prod/runbooks'), { recursive: true });
    expect(kvorum(command)).toMatchObject({ status: 5, stderr: expect.stringContaining('so it cannot be checked') });
  });
});

describe('with one program, and a lock for each site', () => {
  const RUNBOOKS = 'kvorum.out/prod/runbooks';
  const BEGUN = 'format 1\n2026-01-01T00:00:00Z begins restart\n';
  const PROGRAM = `const { ClusterApp, ExistingHosts, MultiMasterCluster, OutputFile, SecretValue } = require('kvorum');
    const { SITE, LOCK = SITE, NAME = 'prod', EDITION = '' } = process.env;
    const app = new ClusterApp({ lock: LOCK + '.lock.json' });
    const script = (name) => ({ name: name + '.sh', text: () => 'echo ' + SITE + EDITION + '; cat /dev/null "$@"' });
    const distribution = { name: 'toy', serves: [], bindDistribution: () => ({}), operations: () => ['status', 'back-up', 'repair'].map(script),
      changePlans: () => [] };
    new MultiMasterCluster(app, NAME, { replicas: 1, distribution, infrastructure: new ExistingHosts({ masters: [{ name: 'm', address: '192.0.2.' + SITE }] }) });
    new OutputFile(app, 'word', { path: 'word', content: SecretValue.fromEnv('WORD') });
    app.synth();`;
  const NO_SECRETS = { WORD: undefined };

  function onSite(site: number, line: string, env = {}, { input = '', subfolder = '' } = {}) {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [join(checkout, 'build/cli/main.js'), ...line.split(' ')],
      {
        cwd: at(subfolder),
        input,
        encoding: 'utf8',
        env: { PATH: process.env.PATH, HOME: at('home'), SITE: `${site}`, WORD: 'hunter-2-hunter', ...env },
      },
    );
    return { status, stdout, stderr };
  }
  const ran = (stdout: string, note = /^$/) => ({
    status: 0,
    stdout: `${stdout}\n`,
    stderr: expect.stringMatching(note),
  });
  const stopped = (reason: RegExp) => ({ status: 1, stdout: '', stderr: expect.stringMatching(reason) });

  function putLock(site: number, identity?: string): void {
    const hosts = { m: { role: 'master', address: `192.0.2.${site}` } };
    const prod = { platform: 'toy', masters: 1, hosts, fields: {}, held: {}, objects: {}, identity };
    put(`${site}.lock.json`, JSON.stringify({ version: 2, clusters: { prod } }));
  }

  beforeEach(() => {
    put('main.cjs', PROGRAM);
    put('cdk8s.yaml', 'app: node main.cjs\n');
    mkdirSync(at('node_modules'));
    symlinkSync(checkout, at('node_modules/kvorum'));
    putLock(1, 'first');
    // This is a fresh clone.
    expect(onSite(1, 'backup')).toEqual(ran('1'));
  });

  test('a command synthesizes for another site and after a pull, but needs no secrets while the output matches', () => {
    expect(onSite(1, 'status', NO_SECRETS)).toEqual(ran('1'));
    putLock(2);
    put('kvorum.lock.json', readFileSync(at('1.lock.json'), 'utf8'));
    expect(onSite(2, 'run repair', { KVORUM_OUTDIR: 'kvorum.out' })).toEqual(ran('2'));
    putLock(2, 'pulled');
    expect(onSite(2, 'status')).toEqual(ran('2'));
    expect(readFileSync(at(`${RUNBOOKS}/identity.txt`), 'utf8')).toBe('identity pulled\nmasters 192.0.2.2\n');
  });

  test("without secrets, it uses the last output, unless that is another cluster's", () => {
    put('main.cjs', `${PROGRAM} // edited`);
    const then = new Date(Date.now() - 3.5 * 86_400_000);
    utimesSync(at('kvorum.out/prod/shape.json'), then, then);
    expect(onSite(1, 'backup', NO_SECRETS)).toEqual(ran('1', /written 3 days ago for the masters 192.0.2.1 /));
    putLock(2);
    expect(onSite(2, 'status', NO_SECRETS)).toEqual(stopped(/WORD[^]*but 2.lock.json has the masters 192.0.2.2/));
    putLock(1, 'rebuilt');
    expect(onSite(1, 'status', NO_SECRETS)).toEqual(stopped(/identity first.*identity rebuilt/));
  });

  test('without a working program, it asks if another lock may be meant, and stops if none fits', () => {
    put('main.cjs', 'syntax error');
    // Releases up to 0.4.0 do not write the masters there.
    put(`${RUNBOOKS}/identity.txt`, 'identity first\n');
    expect(onSite(1, 'backup')).toEqual(ran('1', /ago for the masters 192.0.2.1/));
    putLock(2);
    expect(onSite(2, 'backup', {}, { input: 'prod\n' })).toEqual(stopped(/2.lock.json has another prod/));
    expect(onSite(1, 'backup', {}, { input: '192.0.2.1\n' })).toEqual(ran('1', /Type 192.0.2.1/));
    expect(onSite(1, 'status')).toEqual(ran('1', /warning: the output is for 1.lock.json/));
    rmSync(at('1.lock.json'));
    expect(onSite(2, 'status')).toEqual(stopped(/was written for another cluster/));
    expect(onSite(2, 'backup --output kvorum.out').stdout).toBe('1\n');
  });

  test('with a copied lock, it asks', () => {
    expect(onSite(2, 'run repair', { LOCK: '1' })).toEqual(stopped(/The lock may belong to another project/));
  });

  test('a runbook that has begun keeps its script until it ends, and no other site starts that', () => {
    const edited = { EDITION: 'b' };
    put(`${RUNBOOKS}/repair.journal`, BEGUN);
    expect(onSite(2, 'status', { NAME: 'staging' })).toEqual(stopped(/could remove the script/));
    expect(onSite(2, 'run repair')).toEqual(stopped(/repair was started for the masters 192.0.2.1/));
    expect(onSite(2, 'backup')).toEqual(ran('2'));
    expect(onSite(1, 'run repair', edited)).toEqual(ran('1'));
    put(`${RUNBOOKS}/repair.journal`, `${BEGUN}END abc\n`);
    expect(onSite(1, 'run repair', edited)).toEqual(ran('1b'));
  });

  test('the output of a running apply is not replaced', () => {
    put('kvorum.out/prod/apply.pid', `${process.pid}`);
    expect(onSite(2, 'status')).toEqual(stopped(/another kvorum command is using it/));
    expect(onSite(1, 'status')).toEqual(ran('1'));
  });

  test('in a subfolder, paths keep their meaning, but another package is not part of the project', () => {
    const subfolder = 'docs/notes';
    put('docs/notes/file', 'nearby\n');
    expect(onSite(2, 'run repair file', {}, { subfolder })).toEqual(ran('2\nnearby', /^Using the project in /));
    expect(existsSync(at('docs/notes/kvorum.out'))).toBe(false);
    put('staging/own.lock.json', '{}');
    expect(onSite(2, 'status', {}, { subfolder: 'staging' })).toEqual(stopped(/holds no clusters/));
    put('docs/package.json', '{}');
    expect(onSite(2, 'status', {}, { subfolder })).toEqual(stopped(/holds no clusters/));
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
