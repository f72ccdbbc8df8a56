import type { ClusterApp } from 'kvorum';
import type { YandexCloudProps } from 'kvorum/yandex';

import { adopted, changed, outputOf } from '../cluster/changed-programs';
import { kvorum } from '../cli/kvorum';
import { newFolder, removeFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { backend, cluster, PROPS, stacksIn } from './cloud-cluster';

silentStderr();

const program =
  (count: number | undefined, change: Partial<YandexCloudProps> = {}) =>
  (app: ClusterApp): void =>
    void cluster(app, { backend, workers: count === undefined ? undefined : { ...PROPS.workers!, count }, ...change });
const machinesIn = (app: ClusterApp): readonly string[] =>
  Object.keys(stacksIn(app).get('prod-workers')?.resource?.yandex_compute_instance ?? {});

let folder: string;
let lock: string;
beforeAll(() => (lock = adopted(program(3), (folder = newFolder()))));
afterAll(() => removeFolder(folder));

it('keep their machines, unchanged, until they have left the cluster', () => {
  const { app, code, text } = changed(program(2), lock);
  expect([code, text]).toEqual([
    3,
    expect.stringMatching(
      /host worker-2 .*needs a runbook: remove-nodes; its machine is kept until the change is accepted/,
    ),
  ]);
  expect(text).not.toContain('stack');
  expect(machinesIn(app)).toEqual(['worker_0', 'worker_1', 'worker_2']);
  expect(outputOf(app, 'prod/runbooks/remove-nodes.sh')).toContain('Takes worker-2 out of the cluster.');
  expect(outputOf(app, 'prod/runbooks/remove-nodes.md')).toContain('kubeadm reset --force');

  const byHand = ['--by-hand', 'done', '--lock', lock, '--output', app.kvorumOutdir];
  expect(kvorum('accept', 'prod', ...byHand)).toMatchObject({ code: 0 });
  const after = changed(program(2), lock);
  expect(machinesIn(after.app)).toEqual(['worker_0', 'worker_1']);
  expect(after.text).toMatch(/- yandex_compute_instance.worker_2 +Terraform destroys the machine/);
});

it('are reported even if the program has no workers left', () => {
  const said = (count: number | undefined): string => {
    const app = changed(program(count), lock).app;
    return JSON.stringify(app.render().find(({ path }) => path === 'report.json'));
  };
  expect(said(undefined)).toContain('KV7116');
  expect(said(0)).not.toContain('KV7116');
});
