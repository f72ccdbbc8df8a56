import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { load } from 'js-yaml';

import { freshFolder } from '../support/folders';
import type { Outcome } from './built';
import { checkout, run } from './built';

// The commands in a project that has Deckhouse constructs, but no MultiMasterCluster.

const folder = freshFolder();
const at = (...path: readonly string[]): string => join(folder(), ...path);
const kvorum = (...args: readonly string[]): Outcome =>
  run(process.execPath, [join(checkout, 'build/cli/main.js'), ...args], folder(), { CI: '' });
const synth = (): Outcome => run(process.execPath, ['main.js'], folder());

const library = (name: string): string => JSON.stringify(join(checkout, 'build', name, 'index.js'));
const HEAD = `const { ClusterApp, Findings, MultiMasterCluster } = require(${library('')});
const { DeckhouseRelease, StaticNodeGroup } = require(${library('deckhouse')});
const { Chart } = require(${JSON.stringify(join(checkout, 'node_modules/cdk8s'))});
const nodes = (app, count, id = 'nodes', release = '1.76') =>
  (new StaticNodeGroup(new Chart(app, id), 'worker', { release: DeckhouseRelease.of(release), count }), app);
`;
function program(text: string): void {
  writeFileSync(at('cdk8s.yaml'), 'app: node main.js\n');
  writeFileSync(at('main.js'), HEAD + text);
}
const withCount = (count: number): void => program(`nodes(new ClusterApp(), ${count}).synth();`);
function adopt(): void {
  expect(kvorum('accept', '--adopt')).toMatchObject({ status: 0, stderr: '' });
}

test('a lower count stops the synth until it is accepted', () => {
  withCount(3);
  expect(kvorum('plan')).toMatchObject({ status: 1, stderr: expect.stringContaining('`npx kvorum accept --adopt`') });
  adopt();
  expect(synth().status).toBe(0);
  const manifest = (): string => readFileSync(at('dist/nodes.k8s.yaml'), 'utf8');

  withCount(2);
  expect(synth()).toMatchObject({ status: 1, stderr: expect.stringMatching(/KV8518.*count 3 -> 2.*wipes/) });
  expect(manifest()).toContain('count: 3');
  const stdout = expect.stringMatching(/count +3 -> 2 .*wipes[^]*the synth stops until you run `npx kvorum accept/);
  expect(kvorum('plan')).toEqual({ status: 2, stdout, stderr: '' });
  expect(kvorum('accept', '--ordinary').stdout).toContain('constructs: left NodeGroup worker');
  expect(synth().status).toBe(1);

  expect(kvorum('accept')).toMatchObject({ status: 0, stdout: expect.stringContaining('count 3 -> 2'), stderr: '' });
  expect(synth().status).toBe(0);
  expect(manifest()).toContain('count: 2');
  expect(kvorum('plan')).toMatchObject({ status: 0, stderr: '' });
});

test('a pipeline records an ordinary change, and a new release needs no journal', () => {
  withCount(3);
  adopt();
  withCount(4);
  expect(synth().status).toBe(0);
  expect(kvorum('accept', '--ordinary').stdout).toContain('constructs: accepted NodeGroup worker');
  program("nodes(new ClusterApp(), 4, 'nodes', '1.77').synth();");
  expect([synth().status, kvorum('plan').status, kvorum('accept').status, synth().status]).toEqual([1, 3, 0, 0]);
});

test.each(['apply', 'run', 'status', 'verify', 'destroy', 'graph', 'kubeconfig', 'backup'])(
  '%s says that it needs a cluster',
  (command) => {
    withCount(3);
    expect(kvorum(command)).toMatchObject({ status: 1, stderr: expect.stringContaining('needs a MultiMasterCluster') });
  },
);

test('a program without anything to plan is not told to adopt', () => {
  program('new ClusterApp().synth();');
  expect(kvorum('plan')).toMatchObject({ status: 1, stderr: expect.stringContaining('nothing to plan') });
});

test('the program cannot bypass its lock by running in another folder', () => {
  withCount(3);
  adopt();
  mkdirSync(at('other'));
  expect(run(process.execPath, ['../main.js'], at('other')).stderr).toContain('KV8520');
});

test('diff compares the constructs of one cluster, with the effects of a plan', () => {
  program(`const app = nodes(nodes(new ClusterApp(), 1, 'dev'), 3, 'prod');
    Findings.of(app).acknowledge('KV1504', 'two clusters');
    app.synth();`);
  expect(synth().status).toBe(0);
  const live = load(readFileSync(at('dist/prod.k8s.yaml'), 'utf8'));
  writeFileSync(at('live.json'), JSON.stringify(live));
  mkdirSync(at('bin'));
  const kubectl = `case "$*" in 'get '*' -- NodeGroup.v1.deckhouse.io worker') cat live.json ;; *) echo "unexpected: $*" >&2; exit 9 ;; esac`;
  writeFileSync(at('bin/kubectl'), `#!/bin/sh\n${kubectl}\n`, { mode: 0o755 });
  const diff = (...names: readonly string[]): Outcome =>
    run(process.execPath, [join(checkout, 'build/cli/main.js'), 'diff', ...names], folder(), {
      PATH: `${at('bin')}:${process.env.PATH}`,
    });
  expect(diff().stderr).toContain('name one of constructs-dev, constructs-prod');
  expect(diff('constructs-prod')).toMatchObject({
    stderr: '',
    status: 0,
    stdout: expect.stringContaining('1 of 1 compared'),
  });
  expect(diff('constructs-dev')).toMatchObject({ status: 2, stdout: expect.stringMatching(/count +3 -> 1 .*wipes/) });
});

test('a change that the cluster rejects is recorded only with a reason', () => {
  withCount(3);
  adopt();
  const selector = "count, labelSelector: { matchLabels: { pool: 'a' } } })";
  writeFileSync(at('main.js'), readFileSync(at('main.js'), 'utf8').replace('count })', selector));
  expect(synth().stderr).toContain('KV8511');
  expect([kvorum('plan').status, kvorum('accept').status]).toEqual([1, 1]);
  expect([kvorum('accept', '--by-hand', 'the group was recreated').status, synth().status]).toEqual([0, 0]);
});

describe('with several apps', () => {
  const app = (name: string, lock = ''): string => `new ClusterApp({ outdir: '${name}/dist', ${lock} })`;

  test('two cannot share an entry', () => {
    program(`nodes(${app('dev')}, 1).synth(); nodes(${app('prod')}, 3).synth();`);
    expect(kvorum('accept', '--adopt')).toMatchObject({ status: 1, stderr: expect.stringContaining('its own lock') });
    expect(existsSync(at('kvorum.lock.json'))).toBe(false);
    program(`nodes(${app('dev', "lock: 'dev.lock.json'")}, 1).synth(); nodes(${app('prod')}, 3).synth();`);
    adopt();
    expect(kvorum('plan').status).toBe(0);
  });

  test('constructs that nobody has adopted do not disturb a cluster', () => {
    program(`const app = new ClusterApp(); new MultiMasterCluster(app, 'prod', { replicas: 3 }); app.synth();
      nodes(${app('addons')}, 1).synth();`);
    expect(synth().status).toBe(0);
    expect(kvorum('accept', '--adopt', 'prod').status).toBe(0);
    expect(synth().status).toBe(0);
    expect([kvorum('accept').status, kvorum('plan').status]).toEqual([0, 0]);
  });
});

test('a program without a lock does not load the comparison', () => {
  // A subpath loads the codes of all modules, so this program has only the root.
  const main = `new (require(${library('')}).ClusterApp)().synth(); console.log(globalThis.isLoaded === true);`;
  writeFileSync(at('root.js'), main);
  const bundle = join(checkout, 'build/bundle/kvorum.js');
  // The hook marks the moment at which the module's first file is evaluated.
  const hook = `require('node:module').registerHooks({ load(url, context, next) {
    const result = next(url, context);
    if (!url.endsWith(${JSON.stringify(bundle)})) return result;
    return { ...result, source: String(result.source).replace('"lib/plan/index.ts"() {', '$& globalThis.isLoaded = true;') };
  } });`;
  writeFileSync(at('hook.js'), hook);
  const isLoaded = (): string => run(process.execPath, ['-r', './hook.js', 'root.js'], folder()).stdout.trim();
  expect(isLoaded()).toBe('false');
  withCount(3);
  adopt();
  expect(isLoaded()).toBe('true');
});
