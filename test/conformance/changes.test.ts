/** Changes of a cluster that runs, against the platform's own schemas and a real API server. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';

import { listGuardedFields } from '../../lib/core/schema/guarded-fields';
import type { AnySchema } from '../../lib/core/schema/schema';
import { CLUSTER_CONFIGURATION } from '../../lib/deckhouse/kinds/dhctl/cluster-configuration';
import { YANDEX_CLUSTER_CONFIGURATION } from '../../lib/deckhouse/kinds/dhctl/yandex-cluster-configuration';
import { rootShape } from '../../lib/deckhouse/kinds/kind';
import { kvorum } from '../cli/kvorum';
import { adopted, changed } from '../cluster/changed-programs';
import { onHosts } from '../cluster/deployed-programs';
import { loadNodeGroupRules } from '../judges/deckhouse/admission';
import { ApiServer, apiServerJudges } from '../judges/kubernetes/apiserver';
import { kubectl } from '../judges/kubernetes/kubectl';
import { describeConformance, shared } from '../judges/shared';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { crdsOf, schemaNeeds, schemaReleases } from './deckhouse/settings';

const folder = freshFolder();
silentStderr();

interface Schema {
  readonly 'x-unsafe'?: boolean;
  readonly properties?: Readonly<Record<string, Schema>>;
}

/** The fields that dhctl calls unsafe: it changes none of them without being forced. */
function unsafeFields(schema: Schema, at = ''): readonly string[] {
  if (schema['x-unsafe'] === true) return [at];
  return Object.entries(schema.properties ?? {}).flatMap(([key, inner]) =>
    unsafeFields(inner, at === '' ? key : `${at}.${key}`),
  );
}

/** An object with a text in each field of a table. */
function filled(shape: AnySchema): unknown {
  if (shape.type !== 'object') return 'text';
  return Object.fromEntries(Object.entries(shape.fields).map(([key, field]) => [key, filled(field.shape)]));
}

describeConformance('a change that dhctl considers unsafe', { shared: schemaNeeds }, () => {
  const kinds = [
    ['cluster_configuration.yaml', CLUSTER_CONFIGURATION],
    ['yandex_cluster_configuration.yaml', YANDEX_CLUSTER_CONFIGURATION],
  ] as const;
  const cases = schemaReleases.flatMap((release) => kinds.map(([file, table]) => [release, file, table] as const));

  it.each(cases)('is refused: %s, %s', (release, file, table) => {
    const text = readFileSync(join(shared('upstream', 'deckhouse', release), 'openapi', file), 'utf8');
    const [schema] = loadAll(text) as [{ apiVersions: { openAPISpec: Schema }[] }];
    const unsafe = unsafeFields(schema.apiVersions[0]!.openAPISpec);
    expect(unsafe.length).toBeGreaterThan(2);
    const shape = rootShape(table);
    const refused = listGuardedFields(shape, filled(shape)).filter(({ change }) => change === 'refused');
    const names = refused.map(({ property }) => property);
    expect(unsafe.filter((field) => !names.some((name) => `${name}.`.startsWith(`${field}.`)))).toEqual([]);
  });
});

const needs = { shared: ['upstream/deckhouse'], judges: apiServerJudges };
describeConformance('three masters become one, and GitOps applies every merge', needs, () => {
  let server: ApiServer;
  beforeAll(async () => {
    server = await ApiServer.start({ crds: crdsOf('v1.76') });
    await loadNodeGroupRules(server);
  });
  afterAll(() => server.stop());

  const apply = async (outdir: string): Promise<void> => {
    const args = ['apply', '--prune', '--all'];
    const kinds = [
      'deckhouse.io/v1/NodeGroup',
      'deckhouse.io/v1alpha2/StaticInstance',
      'deckhouse.io/v1alpha1/ModuleConfig',
    ];
    const allowed = kinds.map((kind) => `--prune-allowlist=${kind}`);
    const verdict = await kubectl(server.kubeconfig, [...args, ...allowed, '-f', outdir]);
    expect([verdict.accepted, verdict.accepted ? '' : verdict.stderr]).toEqual([true, '']);
  };
  const read = async (...words: readonly string[]): Promise<string> => {
    const { stdout } = await kubectl(server.kubeconfig, ['get', ...words]);
    return stdout.trim();
  };
  const state = async (): Promise<readonly string[]> => [
    await read('staticinstances', '-l', 'node-group=master', '-o', 'name'),
    await read('nodegroup', 'master', '-o', 'jsonpath={.spec.staticInstances.count}'),
    await read('moduleconfig', 'global', '-o', 'jsonpath={.spec.settings.highAvailability}'),
    await read('nodegroup', 'database', '-o', 'jsonpath={.spec.kubelet.maxPods}'),
  ];
  const both = 'staticinstance.deckhouse.io/master-1\nstaticinstance.deckhouse.io/master-2';

  it('the masters stay until the runbook is accepted, and the rest of the change is applied', async () => {
    await server.createNamespace('kube-system').catch(() => undefined);
    const before = onHosts({ group: { kubelet: { maxPods: 100 } } });
    const lock = adopted(before, folder());
    await apply(changed(before, lock).app.outdir);
    expect(await state()).toEqual([both, '2', 'true', '100']);

    const program = onHosts({ masters: 1, group: { kubelet: { maxPods: 120 } } });
    const pending = changed(program, lock);
    expect(pending.code).toBe(3);
    await apply(pending.app.outdir);
    expect(await state()).toEqual([both, '2', 'true', '120']);

    const words = ['--by-hand', 'the test', '--lock', lock, '--output', pending.app.kvorumOutdir];
    expect(kvorum('accept', ...words)).toMatchObject({ code: 0 });
    await apply(changed(program, lock).app.outdir);
    expect(await state()).toEqual(['', '0', 'false', '120']);
  });
});
