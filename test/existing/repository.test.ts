import { mkdirSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { Manifests } from 'kvorum/existing';

import { kvorum } from '../cli/kvorum';
import { itOnLinux } from '../judges/shared';
import { foundOf } from '../support/findings';
import { freshFolder, textsBelow } from '../support/folders';
import type { Files } from './samples';
import { d8, GROUP, put, stream } from './samples';

const folder = freshFolder();
const BROKEN = GROUP.replace('web', 'db').replace('Static', 'Bare');
const PARTIAL = stream(d8('v1', 'NodeGroup', 'web', { kubelet: { maxPods: 100 } }));

function check(files: Files, ...args: readonly string[]) {
  const { code, err } = kvorum('check', put(folder(), { 'web.yaml': GROUP, ...files }), ...args);
  return { code, err: err.replaceAll(`${folder()}/`, '') };
}

describe('patches', () => {
  it.each(['patches: [{ path: pods.yaml }]', 'patchesStrategicMerge: [pods.yaml]'])('are listed with %s', (patches) => {
    const { code, err } = check({ 'prod/kustomization.yaml': patches, 'prod/pods.yaml': PARTIAL });
    expect([code, err]).toEqual([
      0,
      expect.stringContaining('patches, which have to be applied first: prod/pods.yaml'),
    ]);
    expect(err).toContain('0 warnings');
  });

  it('are checked as objects if no kustomization lists them', () => {
    expect(check({ 'prod/kustomization.yaml': 'resources: [pods.yaml]', 'prod/pods.yaml': PARTIAL }).code).toBe(1);
  });

  it('are still searched for secrets', () => {
    const { err } = check({
      'kustomization.yaml': 'patches: [{ path: db.yaml }]',
      'db.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: { name: db }\nstringData: { password: made-up-1 }\n',
    });
    expect(err).toContain('KV9006');
    expect(err).not.toContain('made-up-1');
  });

  it.each([
    ['patches/kube-apiserver.yaml', 0],
    ['etcd0+strategic.yaml', 0],
    ['etcd.yaml', 1],
  ])('of kubeadm are recognized by name: %s', (name, code) => {
    expect(check({ [name]: 'apiVersion: v1\nkind: Pod\nspec: { priority: 1 }\n' }).code).toBe(code);
  });
});

describe('templates', () => {
  it.each([
    ['config.yml.tpl', BROKEN],
    ['haproxy.cfg.j2', 'backend api\n'],
    ['db.j2.yaml', BROKEN.replace('Bare', '"{{ type }}"')],
    ['ytt.yaml', `#@ load("@ytt:data", "data")\n${BROKEN}`],
    ['chart/templates/db.yaml', BROKEN.replace('db', '"{{ .Release.Name }}"')],
  ])('are listed, and not checked: %s', (name, content) => {
    const { code, err } = check({ 'chart/Chart.yaml': 'apiVersion: v2\nname: a\n', [name]: content });
    expect([code, err]).toEqual([0, expect.stringContaining(`have to be rendered first: ${name}\n`)]);
  });

  it('do not include the plain files of a chart', () => {
    expect(check({ 'Chart.yaml': 'apiVersion: v2\nname: a\n', 'templates/db.yaml': BROKEN }).code).toBe(1);
  });

  it.each(['data:\n  values.yaml: |\n    #@data/values\n    ---\n    a: 1\n', 'data: { a: "b #@ c" }\n'])(
    'do not include a manifest that carries a file for ytt: %j',
    (data) => {
      const file = `${BROKEN}---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n${data}`;
      expect(check({ 'db.yaml': file }).code).toBe(1);
      expect(check({ 'db.yaml': `${file}#@ end\n` }).code).toBe(0);
    },
  );

  it('do not hide an expression that is never closed', () => {
    const spec = { bundles: ['*'], nodeGroups: ['*'], content: 'echo {{ .nodeGroup.name' };
    const { err } = check({ 'a.yaml': stream(d8('v1alpha1', 'NodeGroupConfiguration', 'a.sh', spec)) });
    expect(err).toMatch(/^a\.yaml:\d+:\d+: /m);
  });

  it('do not stop the import if a checked field has a placeholder', () => {
    const input = put(join(folder(), 'in'), { 'db.yaml': BROKEN.replace('Bare', '${TYPE}') });
    const { code, out } = kvorum('import', input, '--into', join(folder(), 'prod'));
    expect([code, out]).toEqual([0, expect.stringContaining('NodeGroup/db is passed on unchecked: KV1204')]);
  });

  it('do not stop Manifests if it never read their file type', () => {
    put(folder(), { 'a.yaml': stream(d8('v1', 'Widget', 'a', {})), 'a.yaml.j2': '{{ a }}' });
    const chart = new Chart(ClusterApp.forTesting(), 'prod');
    expect(Manifests.fromFiles(chart, 'old', [folder()]).objects).toHaveLength(1);
  });

  it.each(['${TYPE}', '$NODE_TYPE', '"{{ type }}"'])('leave only the value %s unchecked', (placeholder) => {
    const file = BROKEN.replace('Bare', placeholder);
    expect(check({ 'db.yaml': file })).toEqual({
      code: 0,
      err: expect.stringContaining('values with placeholders: db.yaml:6'),
    });
    expect(check({ 'db.yaml': `${file}  kubelt: ${placeholder}\n` }).code).toBe(1);
  });
});

describe('exclusions', () => {
  it.each(['old', 'old/', '/old', './old', '**/db.yaml', 'db.*'])('--exclude %s', (pattern) => {
    const { code, err } = check({ 'old/db.yaml': BROKEN }, '--exclude', pattern);
    expect([code, err]).toEqual([0, expect.stringMatching(/excluded files and folders: old\S*\nChecked 1 .* 1 file:/)]);
  });

  it('leave other files in', () => {
    expect(check({ 'old/db.yaml': BROKEN }, '--exclude', '/db.yaml').code).toBe(1);
  });

  it.each([
    [{ '.kvorumignore': '# Before 1.66.\nold/\n' }, 0],
    [{ 'old/.kvorumignore': '/db.yaml\n' }, 0],
    [{ '.kvorumignore': 'old/*\n!old/db.yaml\n' }, 1],
    [{ 'other/.kvorumignore': 'db.yaml\n' }, 1],
  ])('%j', (files, code) => {
    expect(check({ 'old/db.yaml': BROKEN, ...files }).code).toBe(code);
  });

  it('apply to the import, whose report names them', () => {
    const input = put(join(folder(), 'in'), { 'web.yaml': GROUP, 'old/db.yaml': 'kind: [\napiVersion: v1' });
    const { code } = kvorum('import', input, '--exclude', 'old', '--into', join(folder(), 'prod'));
    expect([code, textsBelow(folder())['prod/import-report.txt']]).toEqual([
      0,
      expect.stringMatching(/in\/old\n +excluded files and folders/),
    ]);
  });
});

it('shortens long lists, unless --verbose is given', () => {
  const files = Object.fromEntries([...'abcdefghij'].map((name) => [`${name}.tpl`, '']));
  expect(check(files).err).toContain('f.tpl, and 4 more (--verbose lists all)\n');
  expect(check(files, '--verbose').err).toContain('i.tpl, j.tpl\n');
});

it('Manifests warns about a large file that it leaves out', () => {
  put(folder(), { 'a.yaml': stream(d8('v1', 'Widget', 'a', {})), 'dump.json': '' });
  truncateSync(join(folder(), 'dump.json'), 33 * 1024 * 1024);
  const app = ClusterApp.forTesting();
  Manifests.fromFiles(new Chart(app, 'prod'), 'old', [folder()]);
  expect(foundOf(app, 'KV9010')).toHaveLength(1);
});

itOnLinux('reads a folder whose name is not UTF-8', () => {
  const inner = Buffer.concat([Buffer.from(`${folder()}/`), Buffer.from([0xef, 0xf0, 0xee, 0xe4])]);
  mkdirSync(inner);
  writeFileSync(Buffer.concat([inner, Buffer.from('/db.yaml')]), BROKEN);
  expect(check({})).toEqual({ code: 1, err: expect.stringContaining('db.yaml:6:13: error') });
});

it.each([
  ['different namespaces', 'ConfigMap', 'b', '', false],
  ['the same namespace', 'ConfigMap', 'a', '', true],
  ['one namespace, by an outer kustomization', 'ConfigMap', 'b', 'namespace: all', true],
  ['different namespaces, although they have none', 'ClusterRole', 'b', '', true],
])('two objects of one name that Kustomize puts into %s', (_, kind, second, outer, isRepeated) => {
  const object = (value: string): string =>
    stream({ apiVersion: 'v1', kind, metadata: { name: 'x' }, data: { value } });
  const { err } = check({
    'kustomization.yaml': `${outer}\nresources: [a, b]`,
    'a/kustomization.yaml': 'namespace: a\nresources: [x.yaml]',
    'a/x.yaml': object('a'),
    'b/kustomization.yaml': `namespace: ${second}\nresources: [app]`,
    // A cycle must not hang the check.
    'b/app/kustomization.yaml': 'resources: [x.yaml, ..]',
    'b/app/x.yaml': object('b'),
  });
  expect(err.includes('KV9005')).toBe(isRepeated);
});
