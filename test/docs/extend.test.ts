/** What "Test, patch and extend" says beyond the output of its programs. */
import type { MultiMasterCluster } from 'kvorum';
import { ClusterApp, Findings } from 'kvorum';

import { program as withSecrets } from '../../examples/deckhouse-hybrid/main';
import { adopted, changed } from '../cluster/changed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { backend, cluster, stacksIn } from '../yandex/cloud-cluster';
import { textOf } from './guides';
import { programsOf } from './page';
import { load, runProgram } from './program';

const folder = freshFolder();
silentStderr();

const PAGE = 'how-to/extend.md';
const programWith = (text: string): string =>
  programsOf(PAGE, textOf(PAGE)).find((one) => one.text.includes(text))!.text;

test('the construct names its clusters', () => {
  const { files } = runProgram(programWith('class Environment'), 'testing');
  expect([...files.keys()]).toEqual(expect.arrayContaining(['dist/dev/dev.k8s.yaml', 'kvorum.out/demo/shape.json']));
});

test("the page's tests fail without the policy", () => {
  const { error } = runProgram(programWith('node:test').replace('  requireBaseline(cluster);\n', ''), 'testing');
  expect(error).toContain('Missing expected exception');
});

test('a check reads the objects with placeholders for secrets', () => {
  let objects = '';
  const app = ClusterApp.forTesting();
  const made = withSecrets(app);
  Findings.of(made).addCheck(() => ((objects = JSON.stringify(made.toJson())), []));
  app.render();
  expect(objects).toContain('"cloud-provider-cluster-configuration.yaml":"<secret:');
});

test('the override reaches every machine, and is in the plan', () => {
  const { describeMachines } = load(programWith('addOverride')) as { describeMachines(one: MultiMasterCluster): void };
  const program = (app: ClusterApp): MultiMasterCluster => cluster(app, { backend });
  const { app, text } = changed((one) => describeMachines(program(one)), adopted(program, folder()));
  const machines = [...stacksIn(app).values()].flatMap(({ resource }) =>
    Object.values(resource?.yandex_compute_instance ?? {}),
  );
  expect(machines.map(({ description }) => description)).toEqual(Array(5).fill('Node of prod'));
  expect(text).toMatch(/yandex_compute_instance\.master_0[^]*description/);
});
