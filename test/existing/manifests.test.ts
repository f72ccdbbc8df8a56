import { join } from 'node:path';

import { ApiObject, Chart, JsonPatch } from 'cdk8s';
import { loadAll } from 'js-yaml';

import { ClusterApp } from '../../lib';
import { DeckhouseRelease, ExistingObjects, NodeGroup, StaticInstance } from '../../lib/deckhouse';
import { existingFile, Manifests } from '../../lib/existing';
import { codesOf, refusals } from '../support/errors';
import { findingsOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { d8, GROUP, INSTALL, PLATFORM, put, staticInstance, stream } from './samples';
import { asWritten } from '../support/manifests';

const folder = freshFolder();
let app: ClusterApp;
let chart: Chart;
beforeEach(() => {
  app = ClusterApp.forTesting();
  chart = new Chart(app, 'old');
  DeckhouseRelease.V1_76.setFor(chart);
  ExistingObjects.of(chart).addSshCredentials('nodes');
});
const script = (content: string) =>
  d8('v1alpha1', 'NodeGroupConfiguration', 'a.sh', { bundles: ['*'], nodeGroups: ['*'], content });

it('returns every object, as its typed class if there is one', () => {
  const older = { ...staticInstance('web-1', '10.7.0.21', 'web'), apiVersion: 'deckhouse.io/v1alpha1' };
  const namesake = {
    apiVersion: 'example.com/v1',
    kind: 'User',
    metadata: { name: 'a:b' },
    spec: { empty: {}, none: [] },
  };
  const objects = [...PLATFORM, older, namesake];
  const manifests = Manifests.fromFiles(chart, 'all', [put(folder(), { 'a.yaml': stream(...objects) })]);
  expect(new Set(loadAll(app.synthYaml()))).toEqual(new Set(objects.map(asWritten)));
  expect(manifests.find('NodeGroup', 'web')).toBeInstanceOf(NodeGroup);
  expect(manifests.find('StaticInstance', 'web-1')).toBeInstanceOf(StaticInstance);
  expect(manifests.find('User', 'a:b').constructor).toBe(ApiObject);
});

it('has ids that do not depend on files, and drops what a server has filled in', () => {
  const stored = `${GROUP.replace('web', 'web\n  uid: a\n  finalizers: [b]\n  namespace: c')}status: { ready: 1 }\n`;
  expect(Manifests.fromYaml(chart, 'all', stored).objects.map(({ node }) => node.id)).toEqual([
    'NodeGroup_deckhouse.io_web',
  ]);
  expect(loadAll(app.synthYaml())).toEqual(loadAll(GROUP).map(asWritten));
});

it('applies patches, and checks their result', () => {
  const group = Manifests.fromYaml(chart, 'all', GROUP).find('NodeGroup', 'web');
  group.addJsonPatch(JsonPatch.add('/spec/kubelet', { maxPods: 90 }));
  expect(app.synthYaml()).toContain('maxPods: 90');
  group.addJsonPatch(JsonPatch.add('/spec/kubelet/maxPodz', 1));
  expect(codesOf(() => app.render())).toEqual(['KV1201']);
});

it('finds an object only if it is unique', () => {
  const manifests = Manifests.fromYaml(
    chart,
    'all',
    stream(...['x', 'y'].map((namespace) => d8('v1', 'Widget', 'a', {}, { namespace }))),
  );
  expect(manifests.find('Widget', 'a', 'y').metadata.namespace).toBe('y');
  for (const name of ['a', 'b']) expect(codesOf(() => manifests.find('Widget', name))).toEqual(['KV9009']);
});

it('throws all errors with their lines, leaves nothing behind, and passes unchecked objects through', () => {
  const wrong = GROUP.replace('Static', 'x');
  expect(refusals(() => Manifests.fromYaml(chart, 'all', `${wrong}---\na: b: c\n`))).toEqual([
    'KV9002 <text>:8:5',
    'KV1204 <text>:6:13 spec.nodeType',
  ]);
  Manifests.fromYaml(chart, 'all', wrong, { unchecked: ['NodeGroup/web'] });
  expect(app.synthYaml()).toContain('nodeType: x');
});

it.each([
  ['KV9005', `${GROUP}---\n${GROUP}  kubelet: {}\n`],
  ['KV9008', GROUP.replace('web', '{{ .name }}')],
  ['KV9008', `${GROUP}sops: { mac: x }\n`],
  ['KV9008', stream(d8('v1', 'Widget', 'a', { password: '<secret:file:a>' }))],
  ['KV9009', ''],
])('rejects input with %s (%#)', (code, yaml) => {
  expect(codesOf(() => Manifests.fromYaml(chart, 'all', yaml))).toEqual([code]);
});

it('rejects paths that it cannot read', () => {
  expect(codesOf(() => Manifests.fromFiles(chart, 'all', [join(folder(), 'none')]))).toEqual(['KV9001']);
  expect(codesOf(() => Manifests.fromFiles(chart, 'all', 'a' as never))).toEqual(['KV1203']);
  expect(codesOf(() => existingFile(folder()))).toEqual(['KV9001']);
});

it('reports that it skips a dhctl document', () => {
  expect(Manifests.fromYaml(chart, 'all', `${GROUP}---\n${stream(INSTALL)}`).objects).toHaveLength(1);
  expect(findingsOf(app).map(({ code }) => code)).toEqual(['KV9010']);
});

it.each([
  ['hunter22', '<secret:plain-text>', ['KV9006']],
  ['<secret:env:WORD>', 'PASSWORD=<secret:env:WORD> login', []],
])('writes an object with the secret %s to the secret file only', (word, placeholder, codes) => {
  Manifests.fromYaml(chart, 'all', stream(script(`PASSWORD=${word} login`)));
  const files = app.render();
  expect(files.find(({ secret }) => secret)?.text).toContain(placeholder);
  expect(files.filter(({ text }) => text.includes('hunter22'))).toEqual([]);
  const { warnings } = JSON.parse(files.find(({ kind }) => kind === 'report')!.text);
  expect(warnings.map(({ code }: any) => code)).toEqual(codes);
});

it('ends a block at the end of a file with a line feed, as kubectl does', () => {
  Manifests.fromYaml(chart, 'all', 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata:\n  a: |\n    one');
  expect(loadAll(app.synthYaml())).toMatchObject([{ data: { a: 'one\n' } }]);
});

it('keeps null only in the body of a custom resource', () => {
  const object = (apiVersion: string, spec: object, more = {}) => ({
    apiVersion,
    kind: 'A',
    metadata: { name: 'a', ...more },
    spec,
  });
  const values = { limits: null, nodeSelector: { 'kubernetes.io/os': null }, hosts: [{ tls: null }] };
  const items = [
    object('helm.toolkit.fluxcd.io/v2', { values }, { annotations: null }),
    object('apps/v1', { a: null }),
  ];
  Manifests.fromYaml(chart, 'all', stream({ apiVersion: 'v1', kind: 'List', items }));
  expect(findingsOf(app)).toEqual([]);
  expect(loadAll(app.synthYaml())).toEqual([object('helm.toolkit.fluxcd.io/v2', { values }), object('apps/v1', {})]);
});
