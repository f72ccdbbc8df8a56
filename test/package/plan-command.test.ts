import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { entriesOf, freshFolder } from '../support/folders';
import type { Outcome } from './built';
import { checkout, run } from './built';

// `kvorum plan` runs the program of the folder.

const folder = freshFolder();
const at = (...path: readonly string[]): string => join(folder(), ...path);
const command = join(checkout, 'build/cli/main.js');
const kvorum = (...args: readonly string[]): Outcome => run(process.execPath, [command, ...args], folder(), { CI: '' });

const library = (name: string): string => JSON.stringify(join(checkout, 'build', name, 'index.js'));
const HEAD = `const { ClusterApp, ExistingHosts, MultiMasterCluster } = require(${library('')});
const { Cni, Deckhouse, DeckhouseRelease } = require(${library('deckhouse')});
const cluster = (app, id, replicas, labels = {}) => new MultiMasterCluster(app, id, {
  replicas,
  infrastructure: new ExistingHosts({ masters:
    Array.from({ length: replicas }, (_, i) => ({ name: id + '-' + i, address: '10.0.' + id.length + '.' + (i + 10) })) }),
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium(), masters: { labels }, deckhouse: { releaseChannel: 'Stable' } }),
}).deckhouse.addNodeGroup('worker');
`;
const one = (replicas: number, labels = '{}', props = ''): string =>
  `const app = new ClusterApp(${props}); cluster(app, 'prod', ${replicas}, ${labels}); app.synth();`;
function program(text: string): void {
  writeFileSync(at('cdk8s.yaml'), 'language: typescript\napp: node main.js\n');
  writeFileSync(at('main.js'), HEAD + text);
}
/** Begins the lock with what the program has. */
function adopt(text: string, ...options: readonly string[]): void {
  program(text);
  expect(run(process.execPath, ['main.js'], folder())).toMatchObject({ status: 0 });
  expect(kvorum('accept', '--adopt', ...options)).toMatchObject({ status: 0 });
}

describe('the plan reflects the current program', () => {
  it('even if the output is older, and leaves the output alone', () => {
    adopt(one(3));
    expect(kvorum('plan')).toMatchObject({ status: 0, stdout: expect.stringContaining('nothing changes') });
    program(one(1));
    const before = readdirSync(folder(), { recursive: true }).sort();
    const { status, stdout } = kvorum('plan');
    expect([status, stdout]).toEqual([3, expect.stringMatching(/masters +3 -> 1 .*needs a runbook: scale-masters/)]);
    expect(stdout).toContain('Make the change scale-masters of prod by hand, then record it: `npx kvorum accept prod');
    expect(readdirSync(folder(), { recursive: true }).sort()).toEqual(before);
    // The output is still the one before.
    expect(kvorum('plan', '--output', 'kvorum.out').status).toBe(0);
  });

  it('whatever folders it sets, and however often it calls synth', () => {
    adopt(one(3, '{}', "{ outdir: 'out/dist' }"), '--output', 'out/kvorum.out');
    program(`${one(3, "{ tier: 'db' }", "{ outdir: 'other/dist' }")} app.synth();`);
    expect(kvorum('plan')).toMatchObject({ status: 2, stdout: expect.stringContaining('1 ordinary change.') });
    expect(entriesOf(at('other'))).toEqual([]);
  });

  it('including the changes that a cluster rejects', () => {
    adopt(one(3));
    writeFileSync(
      at('main.js'),
      (HEAD + one(3)).replace('cni: Cni.cilium()', "cni: Cni.cilium(), install: { podSubnetCIDR: '10.99.0.0/16' }"),
    );
    const { status, stdout, stderr } = kvorum('plan');
    expect([status, stdout]).toEqual([1, expect.stringMatching(/! ClusterConfiguration +podSubnetCIDR/)]);
    expect(stderr).toContain('KV8511');
  });
});

describe('a misbehaving program', () => {
  let lock: string | undefined;
  beforeEach(() => {
    if (lock === undefined) adopt(one(3));
    lock ??= readFileSync(at('kvorum.lock.json'), 'utf8');
    writeFileSync(at('kvorum.lock.json'), lock);
  });

  it.each([
    ['fails', "throw new Error('no such host');", /no such host[^]*`node main\.js` failed with exit code 1/],
    ['has errors', 'new MultiMasterCluster(new ClusterApp(), "x", { replicas: 2 });', /KV2001[^]*there is no plan/],
    ['catches its errors', `try { ${one(3)} cluster(app, 'prod', 3); } catch {}`, undefined],
    [
      'catches the errors of its synth',
      `const app = new ClusterApp({ kvorumOutdir: '.' }); cluster(app, 'prod', 3); try { app.synth(); } catch {}`,
      /the program has errors, so there is no plan: KV1546/,
    ],
    [
      'never calls synth',
      'cluster(new ClusterApp(), "prod", 3);',
      /has synthesized no ClusterApp: call app\.synth\(\)/,
    ],
    ['compares nothing', one(3, '{}', '{ lock: false }'), /its apps have `lock: false`/],
    ['fails after its synth', `${one(3)} require('fs').readFileSync('gone');`, /ENOENT[^]*failed with exit code 1/],
  ])('%s', (_, text, message) => {
    program(text);
    const { status, stdout, stderr } = kvorum('plan');
    if (message === undefined) expect(status).toBe(0);
    else expect([status, stdout, stderr]).toEqual([1, '', expect.stringMatching(message)]);
  });

  it('prints a lot, and leaves a process behind', () => {
    program(`${one(3)} process.stdout.write('x'.repeat(5e6));
      require('child_process').spawn('sleep', ['60'], { stdio: 'inherit' }).unref();`);
    expect(kvorum('plan', '--json')).toMatchObject({ status: 0, stderr: '' });
    expect(JSON.parse(kvorum('plan', '--json').stdout)).toEqual([{ cluster: 'prod', changes: [] }]);
  });

  it('never exits', () => {
    program(`${one(3)} setInterval(() => {}, 1000);`);
    const { status, stderr } = kvorum('plan', '--timeout', '2');
    expect([status, stderr]).toEqual([1, expect.stringContaining('did not finish within 2 seconds')]);
    expect(kvorum('plan', '--timeout', 'soon').status).toBe(64);
  });

  it('is still running when the command is terminated', async () => {
    program('require("fs").writeFileSync("started", ""); setInterval(() => {}, 1000);');
    const child = spawn(process.execPath, [command, 'plan'], {
      cwd: folder(),
      env: { ...process.env, TMPDIR: at('tmp') },
    });
    mkdirSync(at('tmp'));
    const ended = new Promise((resolve) => child.on('exit', (_, signal) => resolve(signal)));
    while (!entriesOf(folder()).includes('started')) await new Promise((resolve) => setTimeout(resolve, 20));
    child.kill('SIGTERM');
    expect(await ended).toBe('SIGTERM');
    expect(entriesOf(at('tmp'))).toEqual([]);
    expect(tmpdir()).not.toBe(at('tmp'));
  });
});

describe('several clusters', () => {
  const apart = (replicas: number): string =>
    `for (const [id, replicas] of [['prod', 3], ['test', ${replicas}]]) {
      const app = new ClusterApp({ outdir: 'out/' + id + '/dist', lock: id + '.lock.json' });
      cluster(app, id, replicas); app.synth(); }`;

  it('have a lock each', () => {
    program(apart(3));
    expect(run(process.execPath, ['main.js'], folder())).toMatchObject({ status: 0 });
    for (const id of ['prod', 'test']) {
      const places = ['--output', `out/${id}/kvorum.out`, '--lock', `${id}.lock.json`];
      expect(kvorum('accept', '--adopt', ...places)).toMatchObject({ status: 0 });
    }
    program(apart(1));
    const { status, stdout, stderr } = kvorum('plan');
    expect([status, stderr]).toEqual([3, '']);
    expect(stdout).toMatch(/^prod .*: nothing changes\n\ntest .*\n +> masters/);
    expect(stdout).toContain(' --output out/test/kvorum.out --lock test.lock.json`');
    expect(kvorum('plan', '--lock', 'prod.lock.json')).toMatchObject({
      status: 0,
      stdout: expect.not.stringContaining('test'),
    });
    expect(kvorum('plan', 'prod').status).toBe(0);
    expect(kvorum('plan', 'tset').stderr).toContain('the program has no cluster "tset"; it has test');
  });

  it('share one lock', () => {
    const shared = apart(3).replace("id + '.lock.json'", "'kvorum.lock.json'");
    adopt(shared, '--output', 'out');
    program(shared);
    const { stderr } = run(process.execPath, ['main.js'], folder());
    expect(stderr).not.toContain('KV8513');
    expect(kvorum('plan')).toMatchObject({ status: 0, stderr: '' });
    program(`const app = new ClusterApp(); cluster(app, 'prod', 3); app.synth();`);
    expect(kvorum('plan').stderr).toContain(
      'The lock also has test: these belong to other programs, or no longer exist',
    );
  });
});

describe('--since', () => {
  const git = (...args: readonly string[]): void => {
    const names = ['-c', 'user.name=test', '-c', 'user.email=test@example.com'];
    expect(run('git', [...names, ...args], folder())).toMatchObject({ status: 0 });
  };
  beforeEach(() => {
    adopt(one(3));
    writeFileSync(at('.gitignore'), '/kvorum.out/\n/dist/\n');
    program(one(3, "{ tier: 'db' }"));
    git('init', '-q', '-b', 'main');
    git('add', '.');
    git('commit', '-q', '-m', 'merged, and not accepted');
    git('switch', '-q', '-c', 'change');
  });

  it("separates a branch's change from those merged earlier", () => {
    program(one(1, "{ tier: 'db' }"));
    const { status, stdout, stderr } = kvorum('plan', '--since', 'main');
    expect([status, stderr]).toEqual([3, '']);
    expect(stdout).toMatch(/^Since main:\n\nprod .*\n +> masters +3 -> 1/);
    program(one(3, "{ tier: 'db' }"));
    expect(kvorum('plan', '--since', 'main').stdout).toMatch(
      /^Since main:\n\nprod .*: nothing changes\n[^]*\nMerged before, and still to be accepted:\n\nprod .*\n +~ NodeGroup master/,
    );
    expect(run('git', ['status', '--short'], folder()).stdout).toBe('');
  });

  it("marks the changes from a library update, and not the branch's change", () => {
    expect(kvorum('accept', '--ordinary')).toMatchObject({ status: 0 });
    // As if the earlier library had written another label for this program.
    const lock = readFileSync(at('kvorum.lock.json'), 'utf8');
    writeFileSync(
      at('kvorum.lock.json'),
      lock
        .replace(/"library": "[^"]*"/, '"library": "0.0.1"')
        .replaceAll('"db"', '"old"')
        .replace(/("NodeGroup\/master": )"\w{12}"/, '$1"000000000000"'),
    );
    const marked = /labels\.tier +old -> db +by kvorum 0\.0\.1 -> [\d.]+, not by you\n/;
    expect(kvorum('plan').stdout).toMatch(marked);
    program(one(3, "{ tier: 'cache' }"));
    expect(kvorum('plan').stdout).not.toContain('not by you');
    const { stdout } = kvorum('plan', '--since', 'main');
    expect(stdout).toMatch(/labels\.tier +db -> cache\n/);
    expect(stdout).toMatch(marked);
  });

  it('also accepts an output folder', () => {
    expect(run(process.execPath, ['main.js'], folder())).toMatchObject({ status: 0 });
    program(one(3, "{ tier: 'cache' }"));
    const [part] = JSON.parse(kvorum('plan', '--since', 'kvorum.out', '--json').stdout) as [Record<string, unknown[]>];
    expect([part.changes?.length, part.since?.length, part.before?.length]).toEqual([1, 1, 1]);
  });

  it('reports an unknown git revision, and an old program that fails', () => {
    expect(kvorum('plan', '--since', 'nothing')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('fetch it'),
    });
    program("throw new Error('broken');");
    git('commit', '-q', '-a', '-m', 'broken');
    program(one(3));
    expect(kvorum('plan', '--since', 'HEAD').stderr).toMatch(/cannot plan the program at \w{10}: [^]*broken/);
  });
});

it('without cdk8s.yaml, the plan uses the last synth, with a note if the program is newer', () => {
  adopt(one(3));
  run('rm', ['cdk8s.yaml'], folder());
  expect(kvorum('plan')).toMatchObject({ status: 0, stderr: '' });
  mkdirSync(at('node_modules'));
  expect(run(process.execPath, ['main.js'], folder())).toMatchObject({ status: 0 });
  writeFileSync(at('main.js'), HEAD + one(1));
  expect(kvorum('plan')).toMatchObject({ status: 0, stderr: expect.stringContaining('The program has changed since') });
});

describe('a program that takes a value from a variable', () => {
  const synth = (env: NodeJS.ProcessEnv) => expect(run(process.execPath, ['main.js'], folder(), env).status).toBe(0);
  const SOURCE = `const { MASTERS = '3', TIER = 'a', NAME = 'prod' } = process.env;
const app = new ClusterApp(); cluster(app, NAME, Number(MASTERS), { tier: TIER }); app.synth();`;

  beforeEach(() => {
    mkdirSync(at('node_modules'));
    adopt(SOURCE);
  });

  it.each([
    [{ MASTERS: '1' }, 3, 'prod: masters 1 -> 3'],
    [{ TIER: 'b' }, 2, 'tier b -> a'],
  ])('after a synth with %j, plan exits with %i, and accept --ordinary records nothing', (env, status, difference) => {
    synth(env);
    const lock = readFileSync(at('kvorum.lock.json'), 'utf8');
    const stderr = expect.stringMatching(
      new RegExp(`differs from the last synth[^]*${difference}[^]*--output kvorum.out`),
    );
    expect(kvorum('plan')).toMatchObject({ status, stderr });
    expect(kvorum('accept', '--ordinary')).toMatchObject({ status: 1, stderr });
    expect(readFileSync(at('kvorum.lock.json'), 'utf8')).toBe(lock);
    const withVariable = run(process.execPath, [command, 'plan'], folder(), { ...env, CI: '' });
    expect(withVariable).toMatchObject({ status, stderr: expect.not.stringContaining('last synth') });
  });

  it('plan reports another cluster of the last synth only if that changes', () => {
    synth({ NAME: 'staging' });
    expect(kvorum('accept', '--adopt').status).toBe(0);
    expect(kvorum('plan').status).toBe(0);
    synth({ NAME: 'staging', MASTERS: '1' });
    expect(kvorum('plan')).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('staging: only the last synth'),
    });
    expect(kvorum('plan', 'prod').status).toBe(0);
  });

  it('plan ignores the last synth once the sources have changed, or if its output is damaged', () => {
    synth({ MASTERS: '1' });
    program(`${SOURCE} // edited`);
    expect(kvorum('plan')).toMatchObject({ status: 0, stderr: '' });
    program(SOURCE);
    writeFileSync(at('kvorum.out/prod/shape.json'), '{');
    expect(kvorum('plan')).toMatchObject({ status: 0, stderr: '' });
  });
});

describe('the other commands find the output as the plan does', () => {
  const synth = (text: string): void => {
    program(text);
    expect(run(process.execPath, ['main.js'], folder())).toMatchObject({ status: 0 });
  };
  const moved = (name: string, lock: string, labels = '{}'): string =>
    `{ const app = new ClusterApp({ outdir: 'out/${name}/dist', kvorumOutdir: 'out/${name}/kvorum.out', lock: '${lock}' });
       cluster(app, '${name}', 1, ${labels}); app.synth(); }`;

  it('after it has moved, although the old folder remains', () => {
    adopt(one(1));
    synth(moved('prod', 'kvorum.lock.json', "{ tier: 'db' }"));
    expect(kvorum('plan').stdout).toContain('Next: Merge, and run `npx kvorum apply prod`.');
    expect(kvorum('accept', 'prod')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('recorded'),
      stderr: '',
    });
    expect(kvorum('plan').status).toBe(0);
    // The lock has changed, so listing the runbooks synthesizes. Later, that would replace the stub.
    expect(kvorum('run').stdout).toContain('out/prod/kvorum.out/prod/runbooks');
    writeFileSync(at('out/prod/kvorum.out/prod/runbooks/status.sh'), 'echo the new folder');
    expect(kvorum('verify')).toMatchObject({ status: 0, stdout: 'prod\nthe new folder\n' });
  });

  it.each([
    ['a lock each', 'prod.lock.json', 'stage.lock.json'],
    ['one lock', 'kvorum.lock.json', 'kvorum.lock.json'],
  ])('for several apps with %s', (_, prodLock, stageLock) => {
    adopt(moved('prod', prodLock) + moved('stage', stageLock));
    synth(moved('prod', prodLock, "{ tier: 'db' }") + moved('stage', stageLock, "{ tier: 'db' }"));
    expect(kvorum('accept', 'stage', 'none').status).toBe(1);
    expect(kvorum('plan', 'stage').status).toBe(2);
    expect(kvorum('accept', 'stage').stdout).toContain(`${stageLock} is up to date`);
    expect([kvorum('plan', 'stage').status, kvorum('plan', 'prod').status]).toEqual([0, 2]);
    expect(kvorum('kubeconfig')).toMatchObject({ status: 64, stderr: expect.stringContaining('prod, stage') });
  });

  it('and use the default folder if the program cannot run', () => {
    synth(one(1));
    program('process.exit(1)');
    const { status, stderr } = kvorum('accept', '--adopt');
    expect([status, stderr]).toEqual([0, expect.stringContaining('its output is read from kvorum.out')]);
    expect(readFileSync(at('kvorum.lock.json'), 'utf8')).toContain('prod-0');
  });
});
