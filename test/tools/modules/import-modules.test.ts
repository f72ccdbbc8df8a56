import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { Chart, JsonPatch, Lazy } from 'cdk8s';
import { ClusterApp, Findings, SecretValue } from 'kvorum';
import type { TypedModuleConfigProps } from 'kvorum/deckhouse';
import { DeckhouseRelease, ModuleConfig } from 'kvorum/deckhouse';

import { readObjects } from '../../../lib/yaml/kubernetes/objects';
import { kvorumRuns } from '../../cli/kvorum';
import type { Program } from '../../cluster/changed-programs';
import { adopted, changed } from '../../cluster/changed-programs';
import { onHosts } from '../../cluster/deployed-programs';
import { codesOf, errorOf, refusals } from '../../support/errors';
import { entriesOf, freshFolder, textsBelow } from '../../support/folders';
import type { Manifest } from '../../support/manifests';
import { silentStderr } from '../../support/stderr';
import type { ModuleClass } from './generated';
import { loadModule, ODD_STRINGS, schemaWith } from './generated';

const folder = freshFolder();
silentStderr();

const SHOP = `x-config-version: 3
type: object
properties:
  retention_days: { type: integer, minimum: 1 }
  URLPrefix: { type: string, pattern: '^/' }
  mode: { type: string, enum: [Fast, Safe] }
  note: { type: string, pattern: '\\Aonly-go\\z' }
  size: { oneOf: [{ type: string }, { type: number }] }
  labels: { type: object, additionalProperties: { type: string, nullable: true } }
  users:
    type: array
    items: { type: object, required: [name], properties: { name: { type: string }, password: { type: string, minLength: 8 } } }
`;

const at = (...path: readonly string[]): string => join(folder(), ...path);
const importFrom = (...args: readonly string[]) => kvorumRuns('import-modules', ...args, '--output', at('imports'));
const textOf = (name: string): string => readFileSync(at('imports', `${name}.ts`), 'utf8');

function write(path: string, content: string | Buffer | object): string {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), typeof content === 'string' || Buffer.isBuffer(content) ? content : JSON.stringify(content));
  return at(path);
}

async function imported(schema: string | object = SHOP, name = 'shop'): Promise<ModuleClass> {
  expect(await importFrom(write(`${name}.config-values.yaml`, schema))).toMatchObject({ code: 0, err: '' });
  return loadModule(at('imports'), name);
}

function newChart(): { app: ClusterApp; chart: Chart } {
  const app = ClusterApp.forTesting();
  const chart = new Chart(app, 'modules');
  DeckhouseRelease.V1_76.setFor(chart);
  return { app, chart };
}

/** The written object, and its file. */
function synth(Module: ModuleClass, props?: TypedModuleConfigProps): { path: string; spec: Manifest } {
  const { app, chart } = newChart();
  new Module(chart, 'module', props);
  const { path, text } = app
    .render()
    .find(({ path, text }) => path.endsWith('.k8s.yaml') && text.includes('ModuleConfig'))!;
  return { path, spec: readObjects(text)[0]!.spec as Manifest };
}

const definition = (name: string, versions: readonly object[]): object => ({
  apiVersion: 'deckhouse.io/v1alpha1',
  kind: 'ModuleSettingsDefinition',
  metadata: { name },
  spec: { versions },
});

describe('a generated construct', () => {
  it('writes the fields unchanged, with the version of the settings', async () => {
    const settings = { retention_days: 3, URLPrefix: '/a', size: 2, note: 'only-go', users: [{ name: 'a' }] };
    expect(synth(await imported(), { settings, source: 'ours' })).toEqual({
      path: expect.stringMatching(/modules.*(?<!secrets)\.k8s\.yaml$/),
      spec: { enabled: true, source: 'ours', version: 3, settings },
    });
  });

  it('writes no version without settings, and no `enabled` for global', async () => {
    expect(synth(await imported()).spec).toEqual({ enabled: true });
    const Global = await imported({ properties: { highAvailability: { type: 'boolean' } } }, 'global');
    const settings = { highAvailability: true };
    expect(synth(Global, { settings }).spec).toEqual({ version: 1, settings });
  });

  it('is a ModuleConfig', async () => {
    expect(new (await imported())(newChart().chart, 'shop')).toBeInstanceOf(ModuleConfig);
  });

  it('keeps a null that the schema allows, and drops the others', async () => {
    const settings = { mode: null, labels: { 'a.io/b~c': null, d: 'e' } };
    expect(synth(await imported(), { settings }).spec.settings).toEqual({ labels: settings.labels });
  });

  it.each([
    [{ URLPrefix: SecretValue.fromEnv('PREFIX') }],
    [{ size: SecretValue.fromEnv('SIZE') }],
    [{ labels: { a: SecretValue.fromEnv('LABEL') } }],
    [{ users: [{ name: 'a', password: 'Xk29fjq0Zp' }] }],
  ])('goes to the secret file with %j', async (settings) => {
    expect(synth(await imported(), { settings }).path).toMatch(/-secrets\.k8s\.yaml$/);
  });

  it.each([
    [{ settings: { retention_day: 3 } }, 'KV1201 spec.settings.retention_day'],
    [{ settings: { retention_days: 0 } }, 'KV1205 spec.settings.retention_days'],
    [{ settings: { retention_days: SecretValue.fromEnv('A') } }, 'KV1203 spec.settings.retention_days'],
    [{ settings: { URLPrefix: 'a' } }, 'KV1206 spec.settings.URLPrefix'],
    [{ settings: { mode: 'fast' } }, 'KV1204 spec.settings.mode'],
    [{ settings: { size: true } }, 'KV1203 spec.settings.size'],
    [{ settings: { users: [{}] } }, 'KV1202 spec.settings.users[0].name'],
    [{ settings: 'a' }, 'KV1203 spec.settings'],
    [{ setings: {} }, 'KV1201 setings'],
    [{ enabled: 'yes' }, 'KV1203 spec.enabled'],
  ])('rejects %j without the compiler', async (props, error) => {
    const [Module, { chart }] = [await imported(), newChart()];
    expect(refusals(() => new Module(chart, 'shop', props as never))).toEqual([error]);
    expect(chart.node.children).toEqual([]);
  });

  it('does not show a string that it rejects', async () => {
    const Module = await imported();
    const { message } = errorOf(() => synth(Module, { settings: { users: [{ name: 'a', password: 'hunter2' }] } }));
    expect(message).toContain('at least 8 characters');
    expect(message).not.toContain('hunter2');
  });

  it('checks patches and lazy values at synth', async () => {
    const Module = await imported();
    const { app, chart } = newChart();
    const module = new Module(chart, 'shop', { settings: { retention_days: Lazy.any({ produce: () => 0 }) } });
    module.addJsonPatch(JsonPatch.add('/spec/settings/mod', 'Fast'));
    expect(codesOf(() => app.render()).sort()).toEqual(['KV1201', 'KV1205']);
  });

  it('takes an unknown field that is acknowledged by name', async () => {
    const Module = await imported();
    const { app, chart } = newChart();
    Findings.of(app).acknowledge('KV1201:shop.newer', 'the module has it');
    new Module(chart, 'shop', { settings: { newer: 1 } });
    expect(codesOf(() => app.render())).toEqual([]);
  });

  it('needs a required setting only if it is enabled, and if the setting has no default', async () => {
    const properties = { a: { type: 'string' }, b: { type: 'string', default: 'b' } };
    const Module = await imported({ required: ['a', 'b'], properties });
    expect(refusals(() => synth(Module))).toEqual(['KV1202 spec.settings.a']);
    expect(synth(Module, { enabled: false }).spec).toEqual({ enabled: false });
  });

  it("goes through the library's rules", async () => {
    const [Cilium, Flannel] = [
      await imported({ type: 'object' }, 'cni-cilium'),
      await imported({ type: 'object' }, 'cni-flannel'),
    ];
    const { app, chart } = newChart();
    new Cilium(chart, 'cilium');
    expect(codesOf(() => app.render())).toEqual([]);
    new Flannel(chart, 'flannel');
    expect(codesOf(() => app.render())).toContain('KV3426');
  });

  it('has its changes in the plan of its cluster, without its secrets', async () => {
    const Module = await imported();
    const program =
      (settings: object): Program =>
      (app) => {
        onHosts()(app);
        new Module(app.node.findChild('prod'), 'shop', { settings });
      };
    const users = [{ name: 'a', password: SecretValue.unsafePlainText('Xk29fjq0Zp') }];
    const lock = adopted(program({ retention_days: 3, users }), folder());
    expect(changed(program({ retention_days: 3, users }), lock).code).toBe(0);
    const { code, text } = changed(program({ retention_days: 7, users }), lock);
    expect([code, text]).toEqual([2, expect.stringMatching(/ModuleConfig shop.*retention_days.*3 -> 7/)]);
    expect(text + readFileSync(lock, 'utf8')).not.toContain('Xk29fjq0Zp');
  });

  it.each(ODD_STRINGS)('treats %j in a schema as text', async (text) => {
    const { schema, settings } = schemaWith(text);
    const Module = await imported(schema);
    expect(synth(Module, { settings }).spec.settings).toEqual(settings);
    expect(textOf('shop')).not.toMatch(/(?!\n)[\p{C}\u2028]/u);
  });
});

describe('references', () => {
  const port = { type: 'integer', maximum: 65535 };
  const tooHigh = (Module: ModuleClass, settings: object): string[] => refusals(() => synth(Module, { settings }));

  it('are followed in the file, to other files, and through allOf', async () => {
    write('common/types.yaml', { server: { properties: { port: { $ref: '#/port' } } }, port });
    const Module = await imported({
      definitions: { 'a/b c': port },
      properties: {
        port: { $ref: '#/definitions/a~1b%20c', description: 'The port.' },
        server: { allOf: [{ $ref: 'common/types.yaml#/server' }, { properties: { host: { type: 'string' } } }] },
      },
    });
    expect(tooHigh(Module, { port: 70000, server: { port: 70000, host: 'a' } })).toEqual([
      'KV1205 spec.settings.port',
      'KV1205 spec.settings.server.port',
    ]);
    expect(textOf('shop')).toContain('The port.');
  });

  it('take any value where a schema contains itself', async () => {
    const node = { properties: { port, next: { $ref: '#/definitions/node' } } };
    const Module = await imported({
      definitions: { node },
      properties: { first: { $ref: '#/definitions/node' }, all: { $ref: '#' } },
    });
    expect(tooHigh(Module, { first: { port: 70000, next: { next: {} } }, all: {} })).toEqual([
      'KV1205 spec.settings.first.port',
    ]);
  });

  it('are not followed to a URL, or from a definition to a file', async () => {
    const schema = { properties: { a: { $ref: 'https://schemas.invalid/a.json' }, b: { $ref: 'port.json' } } };
    write('port.json', port);
    const { code, err } = await importFrom(
      write('all.json', definition('shop', [{ name: '1', schema: { openAPIV3Schema: schema } }])),
    );
    expect([code, err.match(/so its field has no type/g)?.length]).toEqual([0, 2]);
    expect(textOf('shop')).toContain('readonly b?: unknown;');
  });

  it('are rejected if they multiply', async () => {
    const level = (i: number): object => ({
      properties: { a: { $ref: `#/all/${i + 1}` }, b: { $ref: `#/all/${i + 1}` } },
    });
    const file = write('shop.json', { ...level(0), all: [...Array.from({ length: 20 }, (_, i) => level(i)), port] });
    expect(await importFrom(file)).toMatchObject({ code: 1, err: expect.stringContaining('more than 50000 values') });
  });

  it('lead from the x-extend of values.yaml to the settings, without the internal values', async () => {
    await imported();
    const direct = textOf('shop');
    write('shop/openapi/config-values.yaml', SHOP);
    const values = { 'x-extend': { schema: 'config-values.yaml' }, properties: { internal: { type: 'object' } } };
    expect(await importFrom(write('shop/openapi/values.yaml', values))).toMatchObject({ code: 0 });
    expect(textOf('shop')).toBe(direct);
  });
});

describe('kvorum import-modules', () => {
  it('finds the modules in a folder, and their names', async () => {
    for (const module of ['modules/300-log-store', 'global-hooks', 'checkout', 'node_modules/other'])
      write(`source/${module}/openapi/config-values.yaml`, SHOP);
    write('source/checkout/module.yaml', 'name: 3d-shop\n');
    write('source/checkout/openapi/doc-ru-config-values.yaml', SHOP);
    const { out } = await importFrom(at('source'));
    expect(entriesOf(at('imports'))).toEqual(['3d-shop.ts', 'global.ts', 'log-store.ts']);
    expect(out).toMatch(/3d-shop\.ts +_3dShopModule +settings version 3\n.*\n.*LogStoreModule/);
  });

  it('takes the highest version of a definition, and only the named modules', async () => {
    const version = (name: string): object => ({
      name,
      schema: { openAPIV3Schema: { properties: { [`v${name}`]: {} } } },
    });
    const items = [definition('shop', ['9', '10', '2'].map(version)), definition('bare', []), definition('other', [])];
    await importFrom(write('all.json', { kind: 'List', items }), '--module', 'shop', '-m', 'bare');
    expect(entriesOf(at('imports'))).toEqual(['bare.ts', 'shop.ts']);
    expect(synth(loadModule(at('imports'), 'shop'), { settings: { v10: 1 } }).spec.version).toBe(10);
    expect(synth(loadModule(at('imports'), 'bare'), { settings: { any: 1 } }).spec.version).toBe(1);
  });

  it.each<[string, string | Buffer]>([
    ['a byte order mark and CRLF', `\ufeff${SHOP.replaceAll('\n', '\r\n')}`],
    ['UTF-16', Buffer.from(`\ufeff${SHOP}`, 'utf16le')],
    ['another order of the fields', SHOP.replace(/( {2}retention_days.*\n)([^]*)/, '$2$1')],
  ])('writes the same for a file with %s', async (_, content) => {
    await imported();
    const first = textOf('shop');
    expect(await importFrom(write('elsewhere/shop.yaml', content))).toMatchObject({ code: 0 });
    expect(textOf('shop')).toBe(first);
  });

  it('replaces its own file, and leaves the others', async () => {
    await imported();
    write('imports/shop.ts', `\ufeff// License\r\n${textOf('shop').replaceAll('\n', '\r\n')}`);
    write('imports/k8s.ts', 'mine');
    await imported(SHOP.replace('version: 3', 'version: 4'));
    expect(textsBelow(at('imports'))).toEqual({ 'k8s.ts': 'mine', 'shop.ts': expect.stringContaining('version: 4') });
  });

  it.each<[string, () => unknown]>([
    ['file', () => write('imports/shop.ts', 'export const mine = 1;\n')],
    ['folder', () => write('imports/shop.ts/a', '')],
    ['link', () => (write('imports/other', ''), symlinkSync(at('nothing'), at('imports/shop.ts')))],
  ])("writes nothing if the user's %s is in the way", async (_, prepare) => {
    prepare();
    const before = entriesOf(at('imports'));
    const { code, err } = await importFrom(write('a.yaml', SHOP), write('shop.yaml', SHOP));
    expect([code, err]).toEqual([1, expect.stringMatching(/has not written .*shop\.ts/)]);
    expect([entriesOf(at('imports')), existsSync(at('nothing'))]).toEqual([before, false]);
  });

  it.each<[string, string | object, RegExp]>([
    ['b.yaml', 'a: b\n c: [', /b\.yaml:2: /],
    ['b.yaml', '', /neither a module's config-values\.yaml nor/],
    ['b.yaml', { kind: 'ConfigMap' }, /neither a module's config-values\.yaml nor/],
    ['b.yaml', { type: 'string' }, /the settings are not an object/],
    ['b.yaml', { type: 'object', 'x-config-version': '1; x' }, /the version of the settings is "1; x"/],
    ['b.yaml', { properties: { a: { $ref: '#/nothing' } } }, /"#\/nothing" leads to no schema/],
    ['b.yaml', { properties: { a: { $ref: 'nothing.yaml' } } }, /nothing\.yaml: no such file/],
    ['My Shop.yaml', SHOP, /"My Shop" is not a module name/],
    ['b.yaml', definition('../shop', []), /"..\/shop" is not a module name/],
    ['other/a.yaml', { type: 'object' }, /have different schemas of the module a/],
  ])('writes nothing if %s is %j', async (file, content, message) => {
    expect(await importFrom(write('a.yaml', SHOP), write(file, content))).toEqual({
      code: 1,
      out: '',
      err: expect.stringMatching(message),
    });
    expect(existsSync(at('imports'))).toBe(false);
  });

  it('explains what to name', async () => {
    expect((await importFrom()).err).toContain('name the schema files, or a cluster with --context');
    expect((await importFrom('prometheus')).err).toContain('pass --context NAME --module prometheus');
    expect((await importFrom(folder())).err).toContain('has no config-values.yaml');
    expect((await importFrom(write('shop.yaml', SHOP), '-m', 'shp')).err).toContain('did you mean shop?');
  });
});
