import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, Chart } from 'cdk8s';
import { ClusterApp, MultiMasterCluster, OutputFile, SecretValue } from 'kvorum';

import { LIBRARY_VERSION } from '../../lib/core/version';
import { entriesOf, freshFolder, pathsBelow } from '../support/folders';
import { silentStderr, stderrOf } from '../support/stderr';

// What a program does for `kvorum plan`, which runs it with a private folder in its environment.

const folder = freshFolder();
silentStderr();
const asked = (): string => join(folder(), 'asked');
beforeEach(() => {
  mkdirSync(asked());
  process.env.KVORUM_PLAN_FOLDER = asked();
});
afterEach(() => delete process.env.KVORUM_PLAN_FOLDER);

function program(id = 'prod'): ClusterApp {
  const app = new ClusterApp({ outdir: join(folder(), id, 'dist'), lock: join(folder(), 'kvorum.lock.json') });
  new MultiMasterCluster(app, id, { replicas: 3 });
  return app;
}
const aboutOf = (place: string): unknown => JSON.parse(readFileSync(join(asked(), place, 'app.json'), 'utf8'));

it('reports the record of each cluster, and writes nothing into its own folders', () => {
  program().synth();
  expect(pathsBelow(asked())).toEqual(['000001/app.json', '000001/prod/shape.json']);
  expect(aboutOf('000001')).toEqual({
    outsideCharts: [],
    library: LIBRARY_VERSION,
    steps: [expect.objectContaining({ path: 'prod:apply' })],
    lock: join(folder(), 'kvorum.lock.json'),
    output: join(folder(), 'prod/kvorum.out'),
    folders: { manifests: join(folder(), 'prod/dist'), terraform: join(folder(), 'prod/cdktf.out') },
    errors: [],
  });
  expect(entriesOf(folder())).toEqual(['asked']);
});

it('gives each app one location, even if it is synthesized twice', () => {
  const app = program();
  app.synth();
  app.synth();
  program('test').synth();
  expect(pathsBelow(asked()).filter((path) => path.endsWith('shape.json'))).toEqual([
    '000001/prod/shape.json',
    '000002/test/shape.json',
  ]);
});

it('reads no secrets', () => {
  const app = program();
  const secret = SecretValue.fromEnv('NO_SUCH_VARIABLE');
  new OutputFile(app, 'token', { path: 'token', content: secret });
  expect(() => app.synth()).not.toThrow();
  delete process.env.KVORUM_PLAN_FOLDER;
  expect(() => app.synth()).toThrow('NO_SUCH_VARIABLE');
});

it('throws the errors of the program, and reports their codes', () => {
  const app = program();
  const chart = new Chart(app, 'shop');
  for (const id of ['a', 'b']) {
    new ApiObject(chart, id, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'same' } });
  }
  expect(() => app.synth()).toThrow('KV1504');
  expect(aboutOf('000001')).toMatchObject({ errors: ['KV1504'] });
});

it("reports a coded error if the command's folder is gone", () => {
  process.env.KVORUM_PLAN_FOLDER = join(folder(), 'gone');
  expect(() => program().synth()).toThrow('KV1545');
});

it('prints warnings, as a synth does', () => {
  const app = program();
  expect(stderrOf(() => app.synth())).toContain('KV2501');
});
