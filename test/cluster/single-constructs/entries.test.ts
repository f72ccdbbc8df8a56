import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, App, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { ClusterApp, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, MasterNodeGroup, ModuleConfig } from 'kvorum/deckhouse';

import { APP } from '../../../lib/app/codes';
import { describeChange } from '../../../lib/changes/change-report';
import { Lock } from '../../../lib/changes/lock/lock';
import { kvorum } from '../../cli/kvorum';
import { freshFolder } from '../../support/folders';
import type { Program } from '../changed-programs';
import { accept, appOf, errorsOf, release, rowsOf, workers } from './programs';

// Which objects are in which entry of the lock, while a program is rearranged.

const folder = freshFolder();
const lock = (): string => join(folder(), 'kvorum.lock.json');
const adopt = (program: Program): string => accept(program, lock(), '--adopt');
const entries = (): readonly string[] => Lock.read(lock())!.clusters;
const plan = (program: Program): Record<string, readonly string[]> =>
  Object.fromEntries(
    Object.entries(rowsOf(program, lock(), folder())).map(([name, rows]) => [name, rows.map(describeChange)]),
  );
const inChart =
  (count: number, id = 'nodes'): Program =>
  (app) =>
    workers(new Chart(app, id), count);
const lowered = (name = 'worker'): string => `NodeGroup ${name} staticInstances.count 3 -> 2`;
const addModule = (scope: Construct, settings = {}): unknown =>
  new ModuleConfig(scope, 'prometheus', { release, metadata: { name: 'prometheus' }, spec: { version: 2, settings } });

describe("the user's other charts", () => {
  const web = (app: Construct, value: string): unknown =>
    new ApiObject(new Chart(app, 'web'), 'settings', { apiVersion: 'v1', kind: 'ConfigMap', data: { value } });
  const program =
    (value: string): Program =>
    (app) => (web(app, value), inChart(3)(app));

  test('get no rows, and are not in the lock', () => {
    expect(adopt(program('a'))).not.toContain('ConfigMap');
    expect(plan(program('b'))).toEqual({ constructs: [] });
  });

  test('are written as a plain App writes them', () => {
    adopt(program('a'));
    const plain = new App({ outdir: join(folder(), 'plain') });
    web(plain, 'b');
    plain.synth();
    const app = appOf(program('b'), lock());
    app.synth();
    const [expected, actual] = [plain, app].map(({ outdir }) => readFileSync(join(outdir, 'web.k8s.yaml'), 'utf8'));
    expect(actual).toBe(expected);
  });

  test('get no record if the app has nothing else, or compares nothing', () => {
    const paths = (app: ClusterApp): readonly string[] => app.render().map(({ path }) => path);
    const unlocked = ClusterApp.forTesting();
    inChart(3)(unlocked);
    expect(paths(appOf((app) => void web(app, 'a'), lock()))).toEqual(['web.k8s.yaml', 'report.json']);
    expect(paths(unlocked)).toEqual(['nodes.k8s.yaml', 'report.json']);
    expect(paths(appOf(inChart(3), lock()))).toContain('constructs/shape.json');
  });
});

test('a construct moves to another chart without a row, and stays guarded', () => {
  adopt(inChart(3));
  expect(plan(inChart(3, 'platform'))).toEqual({ constructs: [] });
  expect(errorsOf(inChart(2, 'platform'), lock())).toEqual(['KV8518']);
});

test('more masters stop the synth, but more workers do not', () => {
  const program =
    (masters: number, count: number): Program =>
    (app) => {
      const chart = new Chart(app, 'nodes');
      workers(chart, count);
      new MasterNodeGroup(chart, 'master', { release, count: masters - 1 });
    };
  adopt(program(3, 3));
  expect(errorsOf(program(5, 3), lock())).toEqual(['KV8518']);
  expect(errorsOf(program(3, 5), lock())).toEqual([]);
});

test('removing the last construct is a row, and accepting it removes the entry', () => {
  adopt(inChart(3));
  const [row] = rowsOf(() => undefined, lock(), folder()).constructs!;
  expect(row).toMatchObject({ subject: 'NodeGroup worker', before: 'removed', delivery: 'deletion' });
  accept(() => undefined, lock());
  expect(entries()).toEqual([]);
});

test('an object that the program now writes without kvorum leaves the lock without a row', () => {
  adopt(inChart(3));
  const own: Program = (app) =>
    void new ApiObject(new Chart(app, 'nodes'), 'worker', {
      apiVersion: 'deckhouse.io/v1',
      kind: 'NodeGroup',
      metadata: { name: 'worker' },
    });
  expect(plan(own)).toEqual({ constructs: [] });
});

test.each([
  ['a SecretValue', () => SecretValue.fromEnv('GRAFANA_PASSWORD')],
  ['plain text', () => 'Zq8xWv3kLp0sTn5bYc7d'],
])('a secret given as %s is neither in the lock nor in the record', (_, password) => {
  const text = adopt((app) => void addModule(new Chart(app, 'modules'), { auth: { password: password() } }));
  expect(text).toContain('ModuleConfig/prometheus');
  expect(text).not.toMatch(/Zq8xWv3k|GRAFANA_PASSWORD/);
});

describe('constructs that are wrapped in a MultiMasterCluster', () => {
  const wrapped =
    (count: number, outside?: Program): Program =>
    (app) => {
      workers(new MultiMasterCluster(app, 'nodes', { replicas: 3, distribution: new Deckhouse({ release }) }), count);
      outside?.(app);
    };

  test('stay guarded until the cluster is adopted, and then leave their entry', () => {
    adopt(inChart(3));
    expect(plan(wrapped(3))).toEqual({ constructs: [] });
    expect(errorsOf(wrapped(2), lock())).toEqual(['KV8518']);
    adopt(wrapped(3));
    expect(plan(wrapped(2))).toEqual({ constructs: [], nodes: [lowered()] });
    accept(wrapped(3), lock());
    expect(entries()).toEqual(['nodes']);
  });

  test('leave the others guarded', () => {
    const others =
      (count: number): Program =>
      (app) =>
        workers(new Chart(app, 'others'), count, 'database');
    adopt((app) => (inChart(3)(app), others(3)(app)));
    adopt(wrapped(3, others(3)));
    expect(plan(wrapped(3, others(2)))).toEqual({ constructs: [lowered('database')], nodes: [] });
  });

  test('but an app with a cluster gets no new entry', () => {
    adopt(wrapped(3, (app) => workers(new Chart(app, 'others'), 1, 'database')));
    expect(entries()).toEqual(['nodes']);
  });
});

describe('scopes with equally named objects', () => {
  const environments =
    (counts: Readonly<Record<string, number | undefined>>, name = (_: string) => 'worker', hasModule = true): Program =>
    (app) => {
      Findings.of(app).acknowledge(APP.duplicateObject.code, 'they are for different clusters');
      for (const [id, count] of Object.entries(counts)) {
        const scope = new Construct(app, id);
        if (count !== undefined) workers(new Chart(scope, 'nodes'), count, name(id));
        if (hasModule) addModule(new Chart(scope, 'modules'));
      }
    };

  test('have an entry each', () => {
    adopt(environments({ dev: 1, prod: 3 }));
    expect(plan(environments({ prod: 2, dev: 1 }))).toEqual({ 'constructs-dev': [], 'constructs-prod': [lowered()] });
    expect(plan(environments({ dev: 1, prod: undefined }))).toEqual({
      'constructs-dev': [],
      'constructs-prod': ['NodeGroup worker'],
    });
  });

  test('keep their entries when both are renamed, or one is removed', () => {
    adopt(environments({ dev: 1, prod: 3 }));
    expect(plan(environments({ live: 3, trial: 1 }))).toEqual({ 'constructs-dev': [], 'constructs-prod': [] });
    expect(plan(environments({ prod: 2 }))).toMatchObject({ 'constructs-prod': [lowered()] });
  });

  test('leave the entry of the first one as it is', () => {
    adopt(environments({ prod: 3 }));
    expect(plan(environments({ dev: 1, prod: 2 }))).toEqual({ constructs: [lowered()] });
    adopt(environments({ dev: 1, prod: 3 }));
    expect(entries()).toEqual(['constructs', 'constructs-dev']);
  });

  test('stay guarded when they get their first common name', () => {
    const own = (id: string): string => id;
    adopt(environments({ dev: 3, prod: 3 }, own, false));
    expect(plan(environments({ dev: 3, prod: 2 }, own)).constructs).toEqual([
      lowered('prod'),
      'ModuleConfig prometheus',
    ]);
    adopt(environments({ dev: 3, prod: 3 }, own));
    accept(environments({ dev: 3, prod: 3 }, own), lock());
    expect(plan(environments({ dev: 3, prod: 2 }, own))).toEqual({
      constructs: [],
      'constructs-prod': [lowered('prod')],
    });
  });
});

test('a lock with a cluster that has no masters is damaged', () => {
  const text = adopt(inChart(3));
  expect(() => Lock.parse(text.replace(/"scopes": .*\n/, ''))).toThrow(/KV8501.*no masters/s);
});

test('the diagram needs a cluster', () => {
  const app = appOf(inChart(3), lock());
  app.synth();
  expect(kvorum('graph', '--output', app.kvorumOutdir).err).toContain('needs a MultiMasterCluster');
});
