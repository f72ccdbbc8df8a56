import { buildSync } from 'esbuild';
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { checkout } from './built';
import { EmptyRepo } from './empty-repo';

// What the built package consists of, and what a program loads of it.

const QUICK_START = `
  const { ClusterApp, MultiMasterCluster } = require('kvorum');
  const app = new ClusterApp();
  new MultiMasterCluster(app, 'prod', { replicas: 3 });
  app.synth();
`;

let repo: EmptyRepo;
beforeAll(() => {
  repo = new EmptyRepo(['cdk8s', 'constructs', 'ignore', 'ipaddr.js', '@peculiar', 'json-schema-to-typescript']);
  writeFileSync(join(repo.folder, 'main.js'), QUICK_START);
});
afterAll(() => repo.remove());

/** The names of all classes that the files of a folder declare, without the prefix and the number that esbuild may add. */
function classesIn(folder: string, extension: string, declaration: RegExp): readonly string[] {
  return readdirSync(join(repo.folder, 'node_modules/kvorum', folder), { recursive: true, withFileTypes: true })
    .filter(({ name }) => name.endsWith(extension))
    .flatMap(({ parentPath, name }) => [...readFileSync(join(parentPath, name), 'utf8').matchAll(declaration)])
    .map(([, name]) => name!.replace(/^_|\d$/g, ''));
}

test('the library and the command together have one copy of each class', () => {
  const written = classesIn('lib', '.ts', /^(?:export )?(?:abstract )?class (\w+)/gm);
  const built = classesIn('build', '.js', /\b(\w+) = class\b/g);
  const count = (names: readonly string[], name: string): number => names.filter((one) => one === name).length;
  expect(['KvorumError', 'UsageError', 'YandexCloud'].map((name) => count(built, name))).toEqual([1, 1, 1]);
  expect(written.filter((name) => count(built, name) > count(written, name))).toEqual([]);
});

test('the quick start runs no machine code, and loads no package that it does not need', () => {
  const report = `console.log(JSON.stringify({
    codes: require('./node_modules/kvorum/build/bundle/kvorum.js').load['core/index']().findingTypes().map(({ code }) => code),
    files: Object.keys(require.cache).filter((file) => /node_modules.(ignore|@peculiar|json-schema)/.test(file)),
  }));`;
  const { codes, files } = JSON.parse(repo.node('-e', `${QUICK_START}${report}`).stdout) as Record<string, string[]>;
  expect(files).toEqual([]);
  expect(codes).toContain('KV3101');
  expect(codes!.filter((code) => code.startsWith('KV5'))).toEqual([]);
});

test.each([
  ['import-modules', true],
  ['check', false],
  ['plan', false],
])('kvorum %s loads the type generator: %s', (command, isLoaded) => {
  const report = "process.on('exit', () => console.log(Object.keys(require.cache).join()));";
  writeFileSync(join(repo.folder, 'report.cjs'), report);
  const schema = 'own.config-values.yaml';
  writeFileSync(join(repo.folder, schema), 'type: object\nproperties: { size: { type: integer } }\n');
  const { stdout } = repo.node('--require', './report.cjs', 'node_modules/kvorum/build/cli/main.js', command, schema);
  expect([stdout.includes('bundle/kvorum.js'), stdout.includes('json-schema-to-typescript')]).toEqual([true, isLoaded]);
});

test('a program that imports a subpath knows the codes of all modules', () => {
  const listed = repo.node('node_modules/kvorum/build/cli/main.js', 'explain').stdout.match(/^KV\d{4}/gm);
  const script = `require('kvorum/etcd');
    require('./node_modules/kvorum/build/bundle/kvorum.js').load['core/index']().findingTypes().map(({ code }) => code).join()`;
  const { stdout } = repo.node('-p', script);
  expect(stdout.trim().split(',')).toEqual(listed);
});

test('a program can be bundled without cdktf', () => {
  const { warnings } = buildSync({
    absWorkingDir: repo.folder,
    entryPoints: ['main.js'],
    outfile: 'bundled.js',
    bundle: true,
    platform: 'node',
  });
  expect(warnings).toEqual([]);
  expect(repo.node('bundled.js').status).toBe(0);
});

test('stacks use a package named cdktn if cdktf is not installed', () => {
  const other = new EmptyRepo(['cdk8s', 'constructs']);
  try {
    expect(other.node('-e', "require('kvorum/yandex')").stderr).toContain("Cannot find module 'cdktf'");
    symlinkSync(join(checkout, 'node_modules/cdktf'), join(other.folder, 'node_modules/cdktn'));
    const script = "require('kvorum/yandex').YandexProvider.prototype instanceof require('cdktn').TerraformProvider";
    expect(other.node('-p', script)).toEqual({ status: 0, stdout: 'true\n', stderr: '' });
  } finally {
    other.remove();
  }
});

test('all subpaths share one copy of every class, including the machine module', () => {
  const script = `
    process.env.KVORUM_QUIET = '1';
    const { ClusterApp, ExistingHosts, KvorumError, MultiMasterCluster } = require('kvorum');
    const { MachineConfig, MachineOs, SystemdUnit } = require('kvorum/machine');
    const masters = [0, 1, 2].map((i) => ({ name: 'm' + i, address: '10.0.0.' + (i + 1) }));
    const distribution = {
      name: 'toy',
      serves: [],
      bindDistribution: (_, { hosts: { hosts } }) => ({ machines: hosts.map(({ name }) => ({ host: name, parts: [] })) }),
    };
    const infrastructure = new ExistingHosts({ masters, os: MachineOs.altContainer() });
    const cluster = new MultiMasterCluster(new ClusterApp(), 'x', { replicas: 3, infrastructure, distribution });
    let error;
    try { new SystemdUnit({ name: 'x' }); } catch (e) { error = e; }
    console.log(cluster.machine('m0') instanceof MachineConfig, error instanceof KvorumError,
      require('kvorum/roles').ExistingHosts === ExistingHosts);`;
  expect(repo.node('-e', script)).toEqual({ status: 0, stdout: 'true true true\n', stderr: '' });
});
