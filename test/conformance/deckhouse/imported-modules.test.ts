import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { Chart } from 'cdk8s';
import { load, YAML11_SCHEMA } from 'js-yaml';
import { ClusterApp, SecretValue } from 'kvorum';
import { DeckhouseRelease } from 'kvorum/deckhouse';

import { onceFor } from '../../../lib/core/once-for';
import { typedModule } from '../../../lib/deckhouse/settings/raw';
import { readObjects } from '../../../lib/yaml/kubernetes/objects';
import { judgeBySchema } from '../../judges/deckhouse/module-settings';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { describeConformance, judge, shared } from '../../judges/shared';
import type { Outcome } from '../../package/built';
import { checkout, run } from '../../package/built';
import { EmptyRepo } from '../../package/empty-repo';
import { errorsOf } from '../../support/errors';
import { entriesOf, textsBelow } from '../../support/folders';
import { loadModule, ODD_STRINGS, schemaWith } from '../../tools/modules/generated';
import type { Schema } from './schema-samples';
import { examplesOf, placesOf, sampleOf } from './schema-samples';

const SCHEMAS = 'upstream/deckhouse/module-schemas';
const PACKAGES = [
  'cdk8s',
  'constructs',
  'ignore',
  'ipaddr.js',
  'json-schema-to-typescript',
  '@types/node',
  'undici-types',
];
// The strictest options that cdk8s-cli's template or a careful user would have.
const COMPILER_OPTIONS = {
  ...{ target: 'es2022', module: 'nodenext', types: ['node'], strict: true, noEmit: true, skipLibCheck: true },
  ...{ noUnusedLocals: true, noUnusedParameters: true, exactOptionalPropertyTypes: true, isolatedModules: true },
};

describeConformance(
  'kvorum import-modules',
  { shared: [SCHEMAS], judges: ['module-settings', 'tsc', ...apiServerJudges] },
  () => {
    const modules = readdirSync(shared(SCHEMAS))
      .filter((file) => file.endsWith('.yaml'))
      .map((file) => {
        const schema = load(readFileSync(shared(SCHEMAS, file), 'utf8'), { schema: YAML11_SCHEMA }) as Schema;
        return { name: file.split('.')[0]!, file: shared(SCHEMAS, file), schema, places: placesOf(schema) };
      });
    type Module = (typeof modules)[number];

    let repo: EmptyRepo;
    const at = (...path: readonly string[]): string => join(repo.folder, ...path);
    const importModules = (args: readonly string[], env = {}): Outcome =>
      run(process.execPath, ['node_modules/kvorum/build/cli/main.js', 'import-modules', ...args], repo.folder, env);

    beforeAll(() => {
      repo = new EmptyRepo(PACKAGES);
      expect(importModules([shared(SCHEMAS)])).toMatchObject({ status: 0, stderr: '' });
    });
    afterAll(() => repo.remove());

    /** The settings that Deckhouse's validator accepts, or rejects. */
    const judged = ({ file }: Module, all: readonly unknown[], accepted: boolean): readonly unknown[] => {
      const reasons = judgeBySchema(file, all);
      return all.filter((_, i) => (reasons[i] === '') === accepted);
    };
    const examples = onceFor((module: Module): readonly unknown[] =>
      judged(
        module,
        module.places.flatMap(({ schema, wrap }) => examplesOf(schema).map(wrap)),
        true,
      ),
    );
    const samples = onceFor((module: Module): readonly unknown[] =>
      judged(
        module,
        module.places.map(({ schema, wrap }) => wrap(sampleOf(schema))),
        true,
      ),
    );
    const typos = onceFor((module: Module): readonly unknown[] => {
      const objects = module.places.filter(({ schema }) => schema.properties !== undefined);
      const misspelled = objects.map(({ schema, wrap }) => wrap({ ...(sampleOf(schema) as object), retentionDay: 1 }));
      const enums = module.places.filter(({ schema }) => schema.enum !== undefined);
      return judged(module, [...misspelled, ...enums.map(({ wrap }) => wrap('Misspelled'))], false);
    });

    /** A function that synthesizes a module's settings. */
    function synthesizer({ name }: Module): (settings: unknown) => { path: string; spec: unknown } {
      const Module = loadModule(at('imports'), name);
      return (settings) => {
        const app = ClusterApp.forTesting();
        const chart = new Chart(app, 'modules');
        DeckhouseRelease.V1_76.setFor(chart);
        new Module(chart, name, { settings: settings as object });
        const { path, text } = app
          .render()
          .find((file) => file.path.endsWith('.k8s.yaml') && file.text.includes('ModuleConfig'))!;
        return { path, spec: readObjects(text)[0]!.spec };
      };
    }

    it('writes all 48 modules, and has many cases for them', () => {
      const count = (casesOf: typeof examples): number => modules.flatMap(casesOf).length;
      expect(entriesOf(at('imports'))).toHaveLength(48);
      expect([count(examples) > 200, count(samples) > 700, count(typos) > 250]).toEqual([true, true, true]);
    });

    describe.each(modules)('$name', (module) => {
      // The library's own rules reject more of these modules' settings than their schemas do.
      const hasRules = typedModule(module.name) !== undefined;

      it('synthesizes its examples, and what else Deckhouse accepts', () => {
        const synth = synthesizer(module);
        for (const settings of [...examples(module), ...(hasRules ? [] : samples(module))]) {
          const { path, spec } = synth(settings);
          if (path.includes('secrets') || Object.keys(settings as object).length === 0) continue;
          expect(spec).toEqual({ enabled: true, version: module.schema['x-config-version'] ?? 1, settings });
        }
      });

      it('rejects a misspelled field or value at synth', () => {
        const synth = synthesizer(module);
        expect(typos(module).filter((settings) => errorsOf(() => synth(settings)).length === 0)).toEqual([]);
      });

      it('takes a SecretValue for each string', () => {
        const synth = synthesizer(module);
        const strings = module.places.filter(({ schema }) => schema.type === 'string' && !schema.enum && !schema.oneOf);
        for (const { path, wrap } of strings) {
          const settings = wrap(SecretValue.fromEnv('VALUE'));
          const errors = errorsOf(() => expect(synth(settings).path).toMatch(/-secrets\.k8s\.yaml$/));
          const own = errors.filter(({ property }) => property === `spec.settings${path}`);
          if (!hasRules) expect(own.map(({ message }) => message)).toEqual([]);
        }
      });
    });

    describe('the types', () => {
      function writeProgram(folder: string, name: string, good: readonly unknown[], bad: readonly unknown[]): void {
        const [, className] = /^export class (\w+)/m.exec(readFileSync(at(folder, `${name}.ts`), 'utf8'))!;
        const line = (settings: unknown): string =>
          `new ${className}(scope, '', { settings: ${JSON.stringify(settings).replaceAll('\u2028', '\\u2028')} });\n`;
        const head = `import { ${className} } from '../${folder}/${name}.js';\ndeclare const scope: never;\n`;
        const text = [head, ...good.map(line), ...bad.map((settings) => `// @ts-expect-error\n${line(settings)}`)];
        writeFileSync(at('programs', `${name}.ts`), text.join(''));
      }

      beforeAll(() => {
        for (const folder of ['programs', 'odd']) mkdirSync(at(folder));
        for (const module of modules)
          writeProgram('imports', module.name, [...examples(module), ...samples(module)], typos(module));
        const odd = ODD_STRINGS.map((text, i) => ({ name: `${i}-odd`, ...schemaWith(text) }));
        for (const { name, schema } of odd)
          writeFileSync(at('odd', `${name}.config-values.json`), JSON.stringify(schema));
        expect(importModules(['odd', '--output', 'odd'])).toMatchObject({ status: 0, stderr: '' });
        for (const { name, settings } of odd)
          writeProgram('odd', name, [settings], [{ ...settings, typo: 1 }, { choice: 'typo' }]);
        writeFileSync(
          at('tsconfig.json'),
          JSON.stringify({ compilerOptions: COMPILER_OPTIONS, include: ['programs'] }),
        );
      });

      it.each([
        ['7', () => judge('tsc')],
        ['5.9', () => join(checkout, 'node_modules/typescript-of-cdk8s/bin/tsc')],
      ])('take the same settings, and no typo, with TypeScript %s', (_, compiler) => {
        expect(run(compiler(), [], repo.folder)).toMatchObject({ status: 0, stdout: '' });
      });
    });

    describe('with --context', () => {
      let server: ApiServer;
      const fromCluster = (context: string, ...args: readonly string[]): Outcome =>
        importModules(['--context', context, '--output', 'from-cluster', ...args], {
          PATH: `${dirname(judge('kubectl'))}:${process.env.PATH}`,
          KUBECONFIG: at('contexts'),
          KUBECACHEDIR: at('kubectl'),
        });

      beforeAll(async () => {
        server = await ApiServer.start();
        const config = JSON.parse(readFileSync(server.kubeconfig, 'utf8')) as Schema;
        const { name, user } = config.users[0];
        config.users.push({ name: 'stranger', user: { ...user, as: 'stranger' } });
        config.contexts.push(
          ...[name, 'stranger'].map((user, i) => ({
            name: i === 0 ? 'prod' : user,
            context: { cluster: 'judge', user },
          })),
        );
        writeFileSync(at('contexts'), JSON.stringify(config));
      });
      afterAll(() => server.stop());

      it('names the alternative if the cluster lacks the kind, and writes the same code as from files otherwise', async () => {
        expect(fromCluster('prod')).toMatchObject({
          status: 1,
          stderr: expect.stringContaining('config-values.yaml instead'),
        });
        writeFileSync(at('crd.json'), JSON.stringify(DEFINITION_CRD));
        await server.loadCrds(at('crd.json'));
        expect(fromCluster('prod')).toMatchObject({
          status: 1,
          stderr: expect.stringContaining('wait until Deckhouse is ready'),
        });
        writeFileSync(at('definitions.json'), modules.map((module) => JSON.stringify(definitionOf(module))).join('\n'));
        expect(await kubectl(server.kubeconfig, ['create', '-f', at('definitions.json')])).toMatchObject({
          accepted: true,
        });
        expect(fromCluster('stranger')).toMatchObject({
          status: 1,
          stderr: expect.stringMatching(/cannot list.*forbidden/),
        });
        expect(entriesOf(at('from-cluster'))).toEqual([]);

        expect(fromCluster('prod')).toMatchObject({ status: 0, stderr: '' });
        // A cluster lacks the documentation's keywords, which only comments show.
        const codeIn = (folder: string): readonly string[] =>
          Object.values(textsBelow(at(folder))).map((text) => text.replace(/^ *(?:\/\*\*| \*).*\n/gm, ''));
        expect(codeIn('from-cluster')).toEqual(codeIn('imports'));
      });
    });
  },
);

const DEFINITION_CRD = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'modulesettingsdefinitions.deckhouse.io' },
  spec: {
    group: 'deckhouse.io',
    scope: 'Cluster',
    names: { plural: 'modulesettingsdefinitions', kind: 'ModuleSettingsDefinition' },
    versions: [
      {
        ...{ name: 'v1alpha1', served: true, storage: true },
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
};

/** Deckhouse passes a schema through the type of a CRD's schema, which drops its own keywords and empty `properties`. */
function definitionOf({ name, schema }: { name: string; schema: Schema }): object {
  const isDropped = (key: string, value: unknown): boolean =>
    /^x-(?!kubernetes-)/.test(key) || (key === 'properties' && JSON.stringify(value) === '{}');
  const openAPIV3Schema: unknown = JSON.parse(
    JSON.stringify(schema, (key, value) => (isDropped(key, value) ? undefined : value)),
  );
  const versions = [{ name: String(schema['x-config-version'] ?? 1), schema: { openAPIV3Schema } }];
  return {
    apiVersion: 'deckhouse.io/v1alpha1',
    kind: 'ModuleSettingsDefinition',
    metadata: { name },
    spec: { versions },
  };
}
