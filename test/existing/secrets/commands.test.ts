/** What `check`, `import` and `Manifests` take for a secret, and what they do with it. */
import { join } from 'node:path';

import { Chart } from 'cdk8s';
import { dump } from 'js-yaml';

import { ClusterApp } from '../../../lib';
import { Manifests } from '../../../lib/existing';
import { EXISTING } from '../../../lib/existing/codes';
import { SourceText } from '../../../lib/existing/source-text';
import { kvorum } from '../../cli/kvorum';
import { freshFolder, textsBelow } from '../../support/folders';
import type { Files } from '../samples';
import { d8, GROUP, HAPROXY, MASTER_NODES, PLATFORM, put, stream, systemSecret } from '../samples';
import { base64, core, widget } from './planted';

const folder = freshFolder();
const check = (files: Files, ...args: string[]) =>
  kvorum('check', put(folder(), files), '--deckhouse', '1.76', ...args);
function imported(files: Files, ...args: string[]) {
  const into = join(folder(), 'prod');
  const { out, err } = kvorum(
    'import',
    put(join(folder(), 'old'), files),
    '--deckhouse',
    '1.76',
    '--into',
    into,
    ...args,
  );
  expect(err).toBe('');
  return { out, project: JSON.stringify(textsBelow(into)) };
}

const CERTIFICATE = `-----BEGIN CERTIFICATE-----\n${'q7Zk2Lw9'.repeat(8)}\n-----END CERTIFICATE-----\n`;
const EMPTY_LOGIN = base64('{"auths":{"registry.example.com":{}}}');
const PUBLIC = [
  core('Secret', 'trust', {
    data: { 'ca.crt': base64(CERTIFICATE), bundle: base64(CERTIFICATE), username: base64('ops') },
  }),
  core('Secret', 'stored', { stringData: { a: 'op://infra/a/b', b: 'vault:a#b', c: '${WORD}', d: '{{ word }}' } }),
  widget('a', {
    secretKey: 'tls.crt',
    tokenSecretRef: { secretKey: 'word' },
    maxToken: 4096,
    existingSecretKey: 'word',
  }),
  { ...widget('b', { data: [{ match: { secretKey: 'word' } }] }), kind: 'PushSecret' },
  d8('v1alpha1', 'ModuleSource', 'a', { registry: { dockerCfg: EMPTY_LOGIN } }),
  {
    apiVersion: 'deckhouse.io/v1',
    kind: 'InitConfiguration',
    deckhouse: { imagesRepo: 'registry.example.com/ce', registryDockerCfg: EMPTY_LOGIN },
  },
];

describe('certificates, user names, references and empty logins', () => {
  it('get no warning', () => {
    expect(JSON.parse(check({ 'a.yaml': stream(...PUBLIC) }, '--json').out)).toEqual([]);
  });

  it('stay in the project of a whole cluster', () => {
    const { out } = imported({ 'a.yaml': stream(...PUBLIC, ...PLATFORM, ...MASTER_NODES) }, '--json');
    const { variables, kept, obstacle, outcomes } = JSON.parse(out);
    expect([variables, kept, obstacle]).toEqual([{}, [], undefined]);
    expect(outcomes).toContainEqual({ subject: 'Secret/shop/trust', result: 'equal', reasons: [] });
  });
});

describe('check', () => {
  it('gives advice that needs no program', () => {
    const { err } = check({
      'a.yaml': stream(widget('a', { password: 'word' })),
      'a.cfg': `${HAPROXY}  stats auth a:b\n`,
    });
    expect(err.match(/encrypt the file/g)).toHaveLength(2);
    expect(err).not.toMatch(/Manifests|<secret:/);
  });

  it.each([
    ['a.yaml', 'apiVersion: v1\nkind: Secret\nmetadata: { name: a }\ndata:\n  a: YWJj # was hunter22\n'],
    ['a.yaml', 'apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData:\n  a: *hunter22\n'],
    ['a.yaml', stream(core('Secret', 'a', { stringData: { a: '<secret:env:A> hunter22' } }))],
    ['a.yaml', stream(widget('a', { password: 22334455 })).replace('22334455', '22334455 # hunter22')],
    [
      'a.bu',
      'variant: fcos\nversion: 1.5.0\nstorage:\n  luks:\n  - { name: a, size: 1, key_file: { inline: hunter22 } }\n',
    ],
  ])('masks the line of a problem in %s (%#)', (name, text) => {
    const { err } = check({ [name]: text });
    expect(err).toContain('********');
    expect(err).not.toMatch(/hunter|2233/);
  });

  it('masks a span of many megabytes', () => {
    const file = new SourceText({ name: 'a', content: `${'a'.repeat(30_000_000)}\nbb cc` });
    file.hide({ start: 0, end: 30_000_003 });
    const problem = { type: EXISTING.syntax, details: { message: 'wrong' } };
    expect(file.finding(problem, { start: 30_000_004, end: 30_000_006 }).toString()).toContain('| ** cc');
  });
});

describe('import', () => {
  it('hides the unknown fields of a configuration from a Secret, and keeps the public ones', () => {
    const configuration = {
      apiVersion: 'deckhouse.io/v1',
      kind: 'DVPClusterConfiguration',
      layout: 'Standard',
      later: { login: 'hunter22' },
      provider: { namespace: 'parent-space', login: 'hunter33', kubeconfigDataBase64: 'hunter44' },
    };
    const key = 'cloud-provider-cluster-configuration.yaml';
    const secret = systemSecret('d8-provider-cluster-configuration', key, dump(configuration));
    const { out, project } = imported({ 'a.yaml': stream(secret) });
    expect(out + project).not.toContain('hunter');
    expect(project).toMatch(/Standard.*parent-space/);
  });

  it('names the namespace in the variables of Secrets that have one name', () => {
    const secret = (name: string, namespace: string) => ({
      ...core('Secret', name, { data: { token: 'YWJj' } }),
      metadata: { name, namespace },
    });
    const { out } = imported(
      { 'a.yaml': stream(secret('pull', 'a'), secret('pull', 'b'), secret('own', 'a')) },
      '--json',
    );
    expect(Object.keys(JSON.parse(out).variables)).toEqual([
      'SECRET_A_PULL_TOKEN',
      'SECRET_B_PULL_TOKEN',
      'SECRET_OWN_TOKEN',
    ]);
  });

  it.each([[['--json']], [[]]])('lists by place what it keeps although it may be a secret (%j)', (args) => {
    const word = 'q7Zk2Lw9x4M1c8V5b3';
    const spec = { seed: word, script: `a\nrun ${word}\n# password=old1\n`, image: `a@sha256:${'9f86d081'.repeat(8)}` };
    const files = {
      'a.yaml': `${stream(widget('a', { ...spec, password: word }))}---\n${GROUP}`,
      'a.cfg': `# ${word}\n${HAPROXY}  stats auth a:${word}\n`,
    };
    const { out, project } = imported(files, ...args);
    const report: string = JSON.parse(project)['import-report.txt'];
    expect(out.includes('may be secrets: 3.')).toBe(args.length === 0);
    const kept: string[] =
      args.length > 0 ? JSON.parse(out).kept : /may be secrets.*\n([^]*?)\n\n/.exec(report)![1]!.split('\n');
    expect(kept.map((place) => place.trim().replace(folder(), ''))).toEqual([
      'spec.seed of Widget/shop/a',
      'spec.script of Widget/shop/a, line 2, 3',
      '/old/a.cfg, line 1',
    ]);
    expect(out + report).not.toMatch(/q7Zk|old1/);
  });
});

describe('Manifests', () => {
  it.each([
    [widget('a', { 'client-secret': 'hunter22' }), true, ['KV9006']],
    [PUBLIC[0]!, false, []],
  ])(
    'writes an object to the secret file if `kvorum check` finds a secret in it (%#)',
    (object, isInSecretFile, codes) => {
      const app = ClusterApp.forTesting();
      Manifests.fromYaml(new Chart(app, 'old'), 'all', stream(object));
      const files = app.render();
      expect(files.find(({ text }) => text.includes('namespace: shop'))?.secret).toBe(isInSecretFile);
      const { warnings } = JSON.parse(files.find(({ kind }) => kind === 'report')!.text);
      expect(warnings.map(({ code }: any) => code)).toEqual(codes);
      expect(JSON.stringify(warnings)).not.toContain('hunter');
    },
  );
});

it.each([
  ['q7Zk2Lw9Xb4Tn8Rd3Vm6', true],
  ['registry-token-7f9c4b2d8e1a6c3f', false],
  ['RegistryLogin', false],
])('takes %s in a variable that ends in _SECRET for a secret: %s', (value, isSecret) => {
  const files = { 'a.yaml': stream(widget('a', { env: [{ name: 'UPLOAD_SECRET', value }] })) };
  expect(check(files).err.includes('KV9006')).toBe(isSecret);
  expect(imported(files).project.includes(value)).toBe(!isSecret);
});
