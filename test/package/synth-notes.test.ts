import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { itOnLinux } from '../judges/shared';
import { freshFolder } from '../support/folders';
import { checkout, run } from './built';

// What a program says at its end: to people, and to the log of a pipeline.

const folder = freshFolder();
const library = JSON.stringify(join(checkout, 'build/index.js'));
const cluster = (id: string): string =>
  `new MultiMasterCluster(app, '${id}', { replicas: 3, infrastructure: new ExistingHosts({ masters: ` +
  `[0, 1, 2].map((i) => ({ name: '${id}-' + i, address: '10.0.' + ${id.length} + '.' + (i + 10) })) }), ` +
  "distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium(), deckhouse: { releaseChannel: 'Stable' } }) })" +
  ".deckhouse.addNodeGroup('worker');";
const program = (end: string, ids: readonly string[] = ['prod']): string =>
  `const { ClusterApp, ExistingHosts, Findings, MultiMasterCluster } = require(${library});
  const { ApiObject } = require(${JSON.stringify(require.resolve('cdk8s'))});
  const { Cni, Deckhouse, DeckhouseRelease } = require(${JSON.stringify(join(checkout, 'build/deckhouse/index.js'))});
  const app = new ClusterApp(); ${ids.map(cluster).join('\n')}\n${end}`;
const node = (text: string, env: NodeJS.ProcessEnv = {}) => run(process.execPath, ['-e', text], folder(), env);

describe('a synth that succeeds', () => {
  it('prints one line in CI', () => {
    const first = node(program('app.synth();'), { CI: 'true' });
    expect(first).toMatchObject({ status: 0, stdout: '' });
    expect(first.stderr).toMatch(
      /^kvorum: wrote the cluster prod: \d+ files, \d+ new or changed\nkvorum: no lock .*\n$/,
    );
    const second = node(program('app.synth();'), { CI: 'true' });
    expect(second.stderr).toMatch(/^kvorum: wrote the cluster prod: \d+ files, none changed\n$/);
  });

  it('prints nothing if a program reads the stream, or with KVORUM_QUIET=1', () => {
    expect(node(program('app.synth();')).stderr).toBe('');
    expect(node(program('app.synth();'), { CI: 'true', KVORUM_QUIET: '1' }).stderr).toBe('');
  });

  itOnLinux('is a few lines on a terminal', () => {
    mkdirSync(join(folder(), 'work'));
    const command = `${process.execPath} -e '${program('app.synth();', ['a', 'bb']).replaceAll("'", `'\\''`)}'`;
    // script gives the program a terminal of its own.
    const { stdout } = spawnSync('script', ['-qec', command, '/dev/null'], {
      cwd: join(folder(), 'work'),
      encoding: 'utf8',
      env: { ...process.env, SHELL: '/bin/sh' },
    });
    expect(stdout.replaceAll('\r', '')).toMatch(
      /kvorum: wrote the clusters a, bb\n {2}dist {8}\d files, new or changed: a\/a\.k8s\.yaml, .*\n {2}kvorum\.out {2}\d+ files, new or changed: .*\n/,
    );
  });
});

describe('a cluster that is in no lock', () => {
  const hint = /^kvorum: no lock guards (.*) yet\. .*: (npx .*)$/m;
  const said = (end: string, ids?: readonly string[], env: NodeJS.ProcessEnv = { CI: 'true' }) => {
    const { stderr } = node(program(end, ids), env);
    return hint.exec(stderr)?.slice(1);
  };

  it('is reported in one line, until it is in the lock', () => {
    expect(said('app.synth();')).toEqual(['prod', 'npx kvorum accept --adopt']);
    const adopted = run(process.execPath, [join(checkout, 'build/cli/main.js'), 'accept', '--adopt'], folder());
    expect(adopted).toMatchObject({ status: 0 });
    expect(said('new ApiObject(app.node.children[0], "x", { apiVersion: "v1", kind: "X" }); app.synth();')).toBe(
      undefined,
    );
  });

  it('is reported again only when the output changes', () => {
    expect(said('app.synth();', ['a', 'bb'])?.[0]).toBe('a, bb');
    expect(said('app.synth();', ['a', 'bb'])).toBe(undefined);
  });

  it("is reported with a command that uses the program's folders", () => {
    const text = program('app.synth();').replace(
      'new ClusterApp()',
      "new ClusterApp({ outdir: 'out/dist', lock: 'a.json' })",
    );
    const { stderr } = node(text, { CI: 'true' });
    expect(hint.exec(stderr)?.[2]).toBe('npx kvorum accept --adopt --output out/kvorum.out --lock a.json');
  });

  it.each([
    ['the program compares nothing', 'new ClusterApp({ lock: false })', { CI: 'true' }],
    ['it is for tests', "ClusterApp.forTesting({ outdir: 'dist' })", { CI: 'true' }],
    ['a program reads the stream', 'new ClusterApp()', {}],
    ['nobody wants notes', 'new ClusterApp()', { CI: 'true', KVORUM_QUIET: '1' }],
  ])('is not reported when %s', (_, made, env) => {
    const { status, stderr } = node(program('app.synth();').replace('new ClusterApp()', made), env);
    expect([status, hint.test(stderr)]).toEqual([0, false]);
  });
});

describe('an app that is never synthesized', () => {
  const forgotten = 'kvorum: the program built the cluster prod and wrote nothing: call app.synth() at its end\n';

  it('is reported when the program exits, without changing the exit code', () => {
    expect(node(program(''))).toEqual({ status: 0, stdout: '', stderr: forgotten });
    expect(node(program(''), { KVORUM_QUIET: '1' }).stderr).toBe('');
  });

  it.each([
    ['it is rendered in memory', 'app.render();'],
    ['it is for tests', 'app.synthYaml(); new MultiMasterCluster(ClusterApp.forTesting(), "b", { replicas: 3 });'],
    ['the program fails by itself', 'process.exitCode = 3;'],
  ])('is not reported when %s', (_, end) => {
    expect(node(program(end)).stderr).not.toContain('wrote nothing');
  });

  it('is not reported when it is empty', () => {
    expect(node(`new (require(${library}).ClusterApp)();`).stderr).toBe('');
  });
});

test('many apps in one program add one listener', () => {
  const text = `const { ClusterApp } = require(${library});
    for (let i = 0; i < 20; i++) new ClusterApp().render();
    console.log(process.listenerCount('exit'));`;
  expect(node(text)).toEqual({ status: 0, stdout: '1\n', stderr: '' });
});

describe('a cluster in a plain cdk8s.App', () => {
  const plain = (end: string, ids?: readonly string[]): string =>
    program(end, ids).replace('new ClusterApp()', `new (require(${JSON.stringify(require.resolve('cdk8s'))}).App)()`);

  it('fails once, at the end, because its files are not written', () => {
    const { status, stderr } = node(plain('app.synth(); app.synth();'));
    expect([status, stderr.match(/KV2508|KV1404/g)]).toEqual([1, ['KV2508']]);
    expect(stderr).toContain('KV2508 [prod]: only the manifests of prod were written: the runbooks');
    expect(stderr).toContain("OutputFiles.write(app, 'kvorum.out')");
  });

  it.each([
    ['the program writes them itself', `app.synth(); require(${library}).OutputFiles.write(app, 'kvorum.out');`],
    ['it is acknowledged', "Findings.of(app).acknowledge('KV2508', 'objects only'); app.synth();"],
    ['nothing is written', ''],
    ['a test runner runs it', 'app.synth();'],
  ])('is not reported when %s', (what, end) => {
    const text = plain(end);
    const { status, stderr } = node(what.startsWith('a test') ? `globalThis.it = () => undefined; ${text}` : text);
    expect([status, stderr]).toEqual([0, expect.not.stringMatching(/KV2508|KV1404/) as string]);
  });

  it('loses nothing if it has only manifests', () => {
    expect(node(plain("new MultiMasterCluster(app, 'prod', { replicas: 3 }); app.synth();", []))).toMatchObject({
      status: 0,
      stderr: expect.not.stringContaining('KV2508'),
    });
  });

  it('gets only the advice that works if its files have secrets', () => {
    const end = `const { OutputFile, SecretValue } = require(${library});
      new OutputFile(app.node.findChild('prod'), 'key', { path: 'key', content: SecretValue.unsafePlainText('k') });
      app.synth();`;
    const { stderr } = node(plain(end));
    expect(stderr).toContain('replace App with ClusterApp');
    expect(stderr).not.toContain('OutputFiles.write');
    expect(node(program(end))).toMatchObject({ status: 0, stderr: expect.not.stringContaining('KV2508') as string });
  });

  it('does not hide an unwritten file outside the cluster', () => {
    const note = `new (require(${library}).OutputFile)(app, 'note', { path: 'note.txt', content: '' });`;
    const { stderr } = node(plain(`${note} app.synth();`));
    expect(stderr.match(/KV\d+ \[.*?\]/g)).toEqual(['KV1404 [note]', 'KV2508 [prod]']);
  });

  it('is not reported for a ClusterApp', () => {
    expect(node(program('app.synth();')).stderr).not.toContain('KV2508');
  });
});

describe('a machine config in a plain app', () => {
  const plainApp = (name: string): string => `new (require(${JSON.stringify(require.resolve(name))}).App)()`;
  const machine = (end: string, app = plainApp('cdk8s')): string =>
    `const { ClusterApp, Findings, OutputFile, OutputFiles } = require(${library});
    const { Hostname, MachineConfig, MachineOs } = require(${JSON.stringify(join(checkout, 'build/machine/index.js'))});
    const app = ${app};
    const os = MachineOs.fedoraCoreOs({ ignition: '2.20.0' });
    const config = new MachineConfig(app, 'lb-0', { os, parts: [new Hostname()] });
    ${end}`;

  it.each(['cdk8s', 'cdktf'])('fails with one error under %s, with its files and the fix', (name) => {
    const { status, stdout, stderr } = node(machine('app.synth(); app.synth();', plainApp(name)));
    expect([status, stdout, stderr.match(/KV\d+ \[.*?\]/g)]).toEqual([1, '', ['KV1404 [lb-0]']]);
    expect(stderr).toContain('did not write hosts/lb-0/lb-0.bu, hosts/lb-0/lb-0.ign');
    expect(stderr).toContain("OutputFiles.write(app, 'kvorum.out')");
  });

  it('reports only the files that OutputFiles.write has left out', () => {
    const other = "new OutputFile(app, 'note', { path: 'note.txt', content: '' });";
    const { stderr } = node(machine(`${other} app.synth(); OutputFiles.write(config, 'kvorum.out');`));
    expect(stderr.match(/KV\d+ \[.*?\]/g)).toEqual(['KV1404 [note]']);
  });

  it.each([
    ['the program writes the files', machine("app.synth(); OutputFiles.write(app, 'kvorum.out');"), 0],
    ['it is acknowledged', machine("Findings.of(config).acknowledge('KV1404', 'user data only'); app.synth();"), 0],
    ['the config was removed', machine("app.node.tryRemoveChild('lb-0'); app.synth();"), 0],
    ['the app is not synthesized', machine(''), 0],
    ['the program fails', machine('app.synth(); process.exitCode = 1;'), 1],
    ['a test runner runs it', `globalThis.it = () => undefined; ${machine('app.synth();')}`, 0],
    ['the app is a ClusterApp', machine('app.synth();', 'new ClusterApp()'), 0],
  ])('gives no error if %s', (_, text, status) => {
    expect(node(text)).toEqual({ status, stdout: '', stderr: '' });
  });
});
