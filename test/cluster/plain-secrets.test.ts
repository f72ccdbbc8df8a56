/** What the synth does with a secret that is not a `SecretValue`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, App, Chart, JsonPatch } from 'cdk8s';
import { loadAll } from 'js-yaml';
import { ClusterApp, Findings, SecretValue } from 'kvorum';
import { DeckhouseRelease, ModuleConfig, NodeGroup, NodeSshAccess } from 'kvorum/deckhouse';
import { Manifests } from 'kvorum/existing';

import type { AnySchema } from '../../lib/core/schema/schema';
import { hasPlainSecret, PROXY_FIELDS } from '../../lib/core/secrets/secrets-in-object';
import { ALL_KINDS } from '../../lib/deckhouse/kinds';
import { secretSchema } from '../../lib/deckhouse/kinds/kind';
import { RAW_SETTINGS } from '../../lib/deckhouse/settings/raw';
import { runFolder } from '../app/writer/run-folder';
import { asVersion2 } from '../changes/earlier-lock';
import { stream } from '../existing/samples';
import { core, widget } from '../existing/secrets/planted';
import { byHand } from '../kubeadm/existing-clusters';
import { codesOf, errorOf } from '../support/errors';
import { foundOf } from '../support/findings';
import { modeOf, textsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { adopted, changed, edit } from './changed-programs';
import { ofKubeadm, onHosts } from './deployed-programs';
import type { Addition } from './secret-project';
import { SecretProject } from './secret-project';

const folder = runFolder();
silentStderr();
let project: SecretProject;
beforeEach(() => void (project = new SecretProject(folder())));

const WORD = 'Zq7hV2kd9LmXw4Tb';
const SECRET_FILE = 'dist/prod-secrets.k8s.yaml';
const read = (path: string): string => readFileSync(join(folder(), path), 'utf8');
/** The files that have the word. */
const holders = (): readonly string[] =>
  Object.entries(textsBelow(folder())).flatMap(([path, text]) => (text.includes(WORD) ? [path] : []));

const adding =
  (object: any): Addition =>
  (cluster) =>
    new ApiObject(cluster, 'added', object);
const configMap = (data: object): Addition => adding(core('ConfigMap', 'web', { data }));
const moduleConfig =
  (name: string, settings: object): Addition =>
  (cluster) =>
    new ModuleConfig(cluster, name, { metadata: { name }, spec: { enabled: true, version: 1, settings } as never });

function adopt(add?: Addition): void {
  expect(project.synth(add)).toEqual([]);
  project.run('accept', '--adopt');
}

describe('an object that the lock has in an ordinary file', () => {
  beforeEach(() => adopt(configMap({ mode: 'fast' })));

  it('moves only with an acknowledgement, which is not needed once the move is recorded', () => {
    const add = configMap({ password: WORD });
    expect(project.synth(add)).toEqual(['KV1111']);
    expect(read('dist/prod.k8s.yaml')).toContain('name: web');
    project.paste('KV1111');
    expect(project.synth(add)).toEqual([]);
    project.run('accept');
    project.pasted = [];
    expect(project.synth(add)).toEqual([]);
    expect(holders()).toEqual([SECRET_FILE]);
  });

  it('stays there after a false alarm is acknowledged, until another field has a secret', () => {
    project.synth(configMap({ token: WORD }));
    project.paste('KV1110');
    expect(project.synth(configMap({ token: WORD }))).toEqual([]);
    expect(holders()).toEqual(['dist/prod.k8s.yaml']);
    expect(project.messages.at(-1)).not.toContain('KV1110');
    expect(project.synth(configMap({ token: WORD, password: 'hunter22' }))).toEqual(['KV1111']);
  });

  it('does not stay there if the code of false alarms is acknowledged without a name', () => {
    project.pasted = ["Findings.of(app).acknowledge('KV1110', 'all of them');"];
    expect(project.synth(configMap({ token: WORD }))).toEqual(['KV1111']);
  });

  it('moves without an acknowledgement if it gets a SecretValue', () => {
    expect(project.synth(configMap({ password: SecretValue.unsafePlainText(WORD) }))).toEqual([]);
  });

  it('does not move unasked from Manifests either', () => {
    const yaml = stream(core('ConfigMap', 'web', { data: { password: WORD } }));
    expect(project.synth((cluster) => Manifests.fromYaml(cluster, 'old', yaml))).toEqual(['KV1111']);
  });
});

describe('an object that was in a secret file needs no acknowledgement', () => {
  const script = (password: string): string => `psql postgres://app:${password}@db/shop`;

  it.each<[string, (secret: unknown) => object]>([
    ['in its data', (secret) => core('ConfigMap', 'web', { data: { script: secret } })],
    ['deep in its spec', (secret) => widget('web', { a: { b: { c: { script: secret } } } })],
  ])('if the lock has a placeholder %s', (_, make) => {
    adopt(adding(make(SecretValue.unsafePlainText(script(WORD)))));
    expect(project.synth(adding(make(script(WORD))))).toEqual([]);
  });

  it.each<[object, readonly string[]]>([
    [core('Secret', 'web', { stringData: { dsn: WORD } }), []],
    [widget('web', { password: WORD }), []],
    [widget('web', { script: script(WORD) }), []],
    [widget('web', { args: ['--requirepass', WORD] }), ['KV1111']],
  ])('without a lock, if Manifests has always written it there: %j', (object, codes) => {
    expect(project.synth((cluster) => Manifests.fromYaml(cluster, 'old', stream(object)))).toEqual(codes);
  });

  it('if its chart is named for secrets', () => {
    const add = configMap({ password: WORD });
    expect(project.synth(({ node }) => add(node.root.node.findChild('prod-secrets') as Chart))).toEqual([]);
  });
});

describe('a secret in a lock of 0.5.0', () => {
  const add = moduleConfig('shop', { auth: { password: WORD }, replicas: 2 });

  function adoptAsBefore(addition: Addition): void {
    project.synth(addition);
    project.paste('KV1110');
    adopt(addition);
    edit(project.lock, asVersion2);
    expect(read('kvorum.lock.json')).toContain(WORD);
  }

  it.each([
    ['in held settings', add],
    ['in the contents of an object', moduleConfig('deckhouse-tools', { url: `https://ops:${WORD}@example.com` })],
  ])('%s leaves it, with the advice to rotate it', (_, addition) => {
    adoptAsBefore(addition);
    project.pasted = [];
    expect(project.synth(addition)).toEqual(['KV1111']);
    project.paste('KV1111');
    project.synth(addition);
    expect(project.messages.at(-1)).toMatch(/warning KV1112 .*\n.*rotate the secret/);
    expect(holders()).toEqual([SECRET_FILE, 'kvorum.lock.json']);
    project.run('plan');
    project.run('accept');
    expect(holders()).toEqual([SECRET_FILE]);
    project.synth(addition);
    expect(project.messages.at(-1)).not.toContain('KV1112');
    expect(project.messages.join()).not.toContain(WORD);
  });

  it('is in no output if its object is removed', () => {
    adoptAsBefore(add);
    project.pasted = [];
    project.synth();
    expect(project.messages.at(-1)).toContain('KV1112');
    expect(holders()).toEqual(['kvorum.lock.json']);
  });

  it('gets no row and no advice if it is a false alarm', () => {
    adoptAsBefore(add);
    project.synth(add);
    expect(project.messages.at(-1)).not.toContain('KV1112');
    expect(project.run('plan')).toContain('nothing changes');
  });
});

describe('an object with a secret in plain text', () => {
  beforeEach(() => adopt());

  it('has a row if the text around the secret changes', () => {
    project.synth(configMap({ script: `curl https://ops:${WORD}@one.example.com` }));
    project.run('accept');
    project.synth(configMap({ script: `curl https://ops:${WORD}@two.example.com` }));
    expect(project.run('plan')).toContain('data.script');
  });

  it('is written as it was given, also if the secret is a number', () => {
    const object = widget('web', { password: 20261234, script: `a\npassword = "${WORD}"\nb\n` });
    project.synth(adding(object));
    expect(loadAll(read(SECRET_FILE))).toContainEqual(object);
  });

  it('reaches the configuration of dhctl, which only its owner can read', () => {
    project.synth(moduleConfig('chrony', { password: WORD }));
    expect(holders()).toEqual([SECRET_FILE, 'kvorum.out/prod/dhctl/config.yml']);
    expect(modeOf(join(folder(), 'kvorum.out/prod/dhctl/config.yml'))).toBe('0600');
  });

  it.each<[string, Addition]>([
    ['its metadata', adding({ ...widget('web', {}), metadata: { name: 'web', annotations: { password: WORD } } })],
    [
      'a NodeGroup',
      (cluster) =>
        new NodeGroup(cluster, 'web', {
          metadata: { name: 'web' },
          spec: { nodeType: 'Static', nodeTemplate: { annotations: { password: WORD } } },
        }),
    ],
  ])('is rejected if the secret is in %s, unless that is a false alarm', (_, add) => {
    expect(project.synth(add)).toEqual(['KV1110']);
    expect(project.messages.at(-1)).not.toContain(WORD);
    project.paste('KV1110');
    expect(project.synth(add)).toEqual([]);
  });
});

it('a field is held back in an object with a secret, too', () => {
  const program = (masters: number) => (app: ClusterApp) => {
    onHosts({ masters })(app);
    const global = app.node
      .findAll()
      .find((one): one is ApiObject => ApiObject.isApiObject(one) && one.name === 'global')!;
    global.addJsonPatch(JsonPatch.add('/spec/settings/defaultClusterStorageClass', `https://ops:${WORD}@db`));
  };
  const { app } = changed(program(1), adopted(program(3), folder()));
  const files = app.render().filter(({ text }) => text.includes('defaultClusterStorageClass: https'));
  expect(files.map(({ path, secret, text }) => [path, secret, /highAvailability: (\w+)/.exec(text)?.[1]])).toEqual([
    ['prod-secrets.k8s.yaml', true, 'true'],
    ['prod/dhctl/config.yml', true, 'false'],
    [expect.stringContaining('runbooks/scale-masters/'), true, 'false'],
  ]);
});

describe('a plain App with a construct of kvorum', () => {
  function plainApp(add: Addition): App {
    const app = new App({ outdir: join(folder(), 'dist') });
    DeckhouseRelease.V1_76.setFor(app);
    moduleConfig('shop', {})(new Chart(app, 'prod'));
    add(new Chart(app, 'other'));
    return app;
  }

  it.each<[string, Addition]>([
    ['props', configMap({ password: WORD })],
    ['toJson', (chart) => Object.assign(chart, { toJson: () => [widget('web', { password: WORD })] })],
  ])('rejects a secret from %s, and writes nothing', (_, add) => {
    expect(() => plainApp(add).synth()).toThrow(/KV1110.*replace App with ClusterApp/s);
    expect(holders()).toEqual([]);
  });

  it('writes a false alarm', () => {
    const app = plainApp(configMap({ token: WORD }));
    Findings.of(app).acknowledge('KV1110:ConfigMap/shop/web/data.token', 'not a secret');
    app.synth();
    expect(holders()).toEqual(['dist/other.k8s.yaml']);
  });
});

describe('the settings of kubeadm', () => {
  const withProxy = (url: string) => byHand({ apiServer: { extraEnvs: [{ name: 'HTTPS_PROXY', value: url }] } });
  const SECRET = withProxy(`http://ops:${WORD}@proxy`);

  it.each([
    SECRET,
    ofKubeadm(3, { extraArgs: { apiServer: { 'service-account-jwks-uri': `https://ops:${WORD}@id` } } }),
  ])('may not have a secret (%#)', (program) => {
    const app = ClusterApp.forTesting();
    program(app);
    const { code, message } = errorOf(() => app.render());
    expect([code, message.includes(WORD)]).toEqual(['KV1110', false]);
  });

  it('may have a proxy without a password', () => {
    const app = ClusterApp.forTesting();
    withProxy('http://proxy:3128')(app);
    expect(codesOf(() => app.render())).toEqual([]);
  });

  it('get the advice to rotate a secret that 0.5.0 has recorded, and no plan shows it', () => {
    const lock = adopted(withProxy('http://proxy:3128'), folder());
    writeFileSync(lock, asVersion2(readFileSync(lock, 'utf8').replaceAll('proxy:3128', `ops:${WORD}@proxy`)));
    const { text, app } = changed(withProxy('http://proxy:3128'), lock);
    expect(text).toContain('apiServer');
    const files = app.render().filter(({ path }) => /(?:plan|shape|report)\.json$/.test(path));
    expect([text, ...files.map((file) => file.text)].join()).not.toContain(WORD);
    expect(files.at(-1)!.text).toContain('KV1112');
  });
});

it.each([
  ['~/.ssh/id_ed25519', 1],
  ['/home/ops/.ssh/id_rsa', 1],
  ['~/.ssh/kvorum-prod', 0],
  ['keys/id_rsa', 0],
])('%s as the key of the hosts has %d errors, until it is acknowledged', (path, count) => {
  const app = ClusterApp.forTesting();
  const props = { user: 'ops', privateKey: SecretValue.fromFile(path), release: DeckhouseRelease.V1_76 };
  new NodeSshAccess(new Chart(app, 'prod'), 'nodes', props);
  expect(foundOf(app, 'KV1113')).toHaveLength(count);
  expect(codesOf(() => app.render())).toHaveLength(count);
  Findings.of(app).acknowledge('KV1113', 'the key is not used elsewhere');
  expect(codesOf(() => app.render())).toEqual([]);
});

it('the error about an invalid value does not quote the secret in it', () => {
  const metadata = { name: 'web' };
  const props = { metadata, release: DeckhouseRelease.V1_76, spec: { nodeType: `ftp://ops:${WORD}@db` as never } };
  const { given } = errorOf(() => new NodeGroup(new Chart(ClusterApp.forTesting(), 'prod'), 'web', props));
  expect(given).toBe('"ftp://ops:[possible-secret]@db"');
});

it('a secret field of a schema is recognized without the schema, as in an Include', () => {
  const examples = (shape: AnySchema): readonly unknown[] => {
    if (shape.type === 'list') return examples(shape.item).map((item) => [item]);
    if (shape.type !== 'object') return shape.type === 'secret' ? ['hunter22'] : [];
    const fields = Object.entries(shape.fields).filter(([key]) => !PROXY_FIELDS.includes(key));
    return fields.flatMap(([key, field]) => examples(field.shape).map((value) => ({ [key]: value })));
  };
  const objects = ALL_KINDS.flatMap((table) =>
    (table.kind === 'ModuleConfig' ? Object.keys(RAW_SETTINGS) : ['a'])
      .flatMap((name) => examples(secretSchema(table, name)))
      .map((fields) => ({ kind: table.kind, ...(fields as object) })),
  );
  expect(objects.length).toBeGreaterThan(30);
  expect(objects.filter((object) => !hasPlainSecret(object))).toEqual([]);
});
