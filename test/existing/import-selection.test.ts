/** What the import leaves out, and how it says so. */
import { join } from 'node:path';

import { Inventory } from '../../lib/existing/inventory';
import { findRejectedObjects } from '../../lib/tools/import/unusable-objects';
import { kvorum } from '../cli/kvorum';
import { entriesOf, freshFolder, textsBelow } from '../support/folders';
import type { Files } from './samples';
import { d8, GROUP, KUBEADM, put, stream } from './samples';

const folder = freshFolder();
const start = (files: Files, ...args: readonly string[]) =>
  kvorum(
    'import',
    put(join(folder(), 'old'), files),
    '--master=a=10.7.0.10',
    '--into',
    join(folder(), 'prod'),
    ...args,
  );

function imported(files: Files, ...args: readonly string[]) {
  const { out, err } = start({ 'kubeadm.yaml': KUBEADM, ...files }, ...args);
  expect(err).toBe('');
  const project = textsBelow(join(folder(), 'prod'));
  expect(project['kvorum.lock.json']).toBeDefined();
  const manifests = Object.keys(project).flatMap((path) => /^manifests\/.*-(\w+)\.yaml$/.exec(path)?.[1] ?? []);
  return { out, project, manifests: manifests.sort(), report: project['import-report.txt']!.replace(/\s+/g, ' ') };
}

const object = (apiVersion: string, kind: string, name: string, spec: object = {}, metadata: object = {}): string =>
  stream({ apiVersion, kind, metadata: { name, ...metadata }, spec });
const workload = (name: string, spec?: object, metadata?: object): string =>
  object('apps/v1', 'Deployment', name, spec, metadata);
const argo = (kind: string, spec: object): Files => ({
  'argo/a.yaml': object('argoproj.io/v1alpha1', kind, 'a', spec),
});
const SHOP = 'apps/shop/a.yaml';

describe('a workload', () => {
  it.each<[string, Files]>([
    ['Kustomize 1', { 'apps/shop/kustomization.yaml': 'resources: []' }],
    ['Kustomize 1', { 'apps/shop/kustomization.yaml': 'resources: [' }],
    ['Kustomize 1', { 'overlay/kustomization.yml': `resources: [../${SHOP}]` }],
    ['Helm 1', { 'apps/Chart.yaml': 'apiVersion: v2\nname: a' }],
    ['Flux 2', { 'flux/a.yaml': object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', 'a', { path: './apps' }) }],
    ['Argo CD 2', argo('Application', { source: { path: 'apps/shop' } })],
    ['Argo CD 2', argo('Application', { sources: [{ path: 'elsewhere' }, { path: 'apps' }] })],
    [
      'Argo CD 2',
      argo('ApplicationSet', {
        generators: [{ git: { directories: [{ path: 'apps/*' }] } }],
        template: { spec: { source: { path: '{{path}}' } } },
      }),
    ],
    ['Helm 1', { [SHOP]: workload('shop', {}, { labels: { 'app.kubernetes.io/managed-by': 'Helm' } }) }],
    ['Flux 1', { [SHOP]: workload('shop', {}, { labels: { 'kustomize.toolkit.fluxcd.io/name': 'a' } }) }],
    ['Argo CD 1', { [SHOP]: workload('shop', {}, { annotations: { 'argocd.argoproj.io/tracking-id': 'a' } }) }],
    ['envsubst 1', { [SHOP]: workload('shop', { host: 'shop.${DOMAIN}' }) }],
  ])('stays with its tool: %s (%#)', (count, files) => {
    const plain = workload('plain', { args: ['echo ${HOME}'], script: 'cd\necho ${HOME}', text: '$${HOME}' });
    const { out, manifests, report } = imported({ [SHOP]: workload('shop'), 'apps-2/a.yaml': plain, ...files });
    expect(manifests).toEqual(['plain']);
    expect(out).toContain(`stay with their tools: ${count}.`);
    expect(report).toMatch(/Deployment\/shop at \S+a\.yaml:1/);
  });

  it('stays with Kustomize, but the control plane next to it does not', () => {
    const { manifests, report } = imported({
      'kustomization.yaml': '',
      'a.yaml': workload('a'),
      'b.yaml': workload('a', { a: 1 }),
    });
    expect(manifests).toEqual([]);
    expect(report).not.toMatch(/more than one way|also renders/);
  });

  it('stays with Kustomize, but Deckhouse objects without a namespace do not', () => {
    const objects = stream(d8('v1', 'Widget', 'ours', {}), d8('v1', 'DexAuthenticator', 'shop', {}));
    const { manifests, report } = imported({ 'kustomization.yaml': '', 'kubeadm.yaml': GROUP, 'a.yaml': objects });
    expect(manifests).toEqual(['ours']);
    expect(report).toMatch(/Kustomize also renders.* apply Widget\/ours, NodeGroup\/web\./);
  });

  it('alone gives no project', () => {
    const { code, err } = start({ 'kustomization.yaml': '', 'a.yaml': workload('a') });
    expect([code, err]).toEqual([1, expect.stringMatching(/Kustomize: 1\. .*--context/)]);
  });
});

it.each([{ namespace: 'kube-system' }, { namespace: 'vip' }, {}])('a Pod with %j is never applied', (metadata) => {
  expect(imported({ 'a.yaml': object('v1', 'Pod', 'vip', {}, metadata) }).manifests).toEqual([]);
});

describe('an object with an error', () => {
  const annotations = { url: 'https://me:hunter22@example.org' };

  it.each([
    ['KV9002', 'apiVersion: v1\nkind: Secret\nstringData: { password: *hunter22 }\n'],
    ['KV9003', 'apiVersion: v1\nkind: Service\nspec: {}\n'],
    ['KV1105', workload('bad', {}, { annotations })],
  ])('%s is left out, and the rest of its file is imported', (code, bad) => {
    const { out, manifests, report, project } = imported({
      'kubeadm.yaml': [bad, KUBEADM, workload('a'), workload('b')].join('---\n'),
    });
    expect(manifests).toEqual(['a', 'b']);
    expect(out).toMatch(/because of errors \(1\):\s+\S+kubeadm\.yaml:\d\./);
    expect(report).toMatch(new RegExp(`kubeadm\\.yaml:\\d ${code}`));
    expect(out + JSON.stringify(project)).not.toMatch(/hunter22|DEPLOYMENT_BAD/);
  });

  it.each([
    `${KUBEADM}a: [`,
    `${GROUP.replace('web', 'master')}a: [`,
    `${object('v1', 'Pod', 'etcd-cp-0')}a: [`,
    '{"apiVersion": "v1", "kind": "Node", ',
    object('deckhouse.io/v1', 'NodeGroup', 'master', { nodeType: 'Static' }, { annotations }),
    stream({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kubeadm-config', namespace: 'kube-system' },
      data: { ClusterConfiguration: 'kind: [' },
    }),
  ])('stops the import if it defines the cluster (%#)', (bad) => {
    const { code, err } = start({ 'a.yaml': workload('a'), 'b.yaml': bad });
    expect([code, err]).toEqual([1, expect.stringMatching(/b\.yaml:\d[^]*--exclude/)]);
    expect(entriesOf(folder())).toEqual(['old']);
  });

  it.each([
    [['a', 'e'], ['e']],
    [[], []],
  ])('is found if the synth rejects %j together', (conflict, expected) => {
    const { objects } = new Inventory([...'abcdef'].map((name) => ({ name, content: workload(name) })));
    const error = new Error('conflict');
    const found = findRejectedObjects(objects, error, (some) => {
      if (conflict.every((name) => some.some((one) => one.name === name))) throw error;
    });
    expect(found.map(([{ name }]) => name)).toEqual(expected);
  });
});

describe('the summary', () => {
  const command = ['kube-scheduler', '--profiling=false'];
  const pod = object('v1', 'Pod', 'kube-scheduler', { containers: [{ command }] }, { namespace: 'kube-system' });
  const many = Object.fromEntries(
    Array.from({ length: 40 }, (_, i) => [
      `${i}.yaml`,
      `${workload(`a${i}`, { password: 'hunter22' })}a: 1\na: 2\n---\nkind: [`,
    ]),
  );

  it('fits on a screen, and the file has the rest', () => {
    const { out, report } = imported({ ...many, 'pod.yaml': pod });
    const lines = out.replaceAll(folder(), '').trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(24);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
    expect(out).toMatch(
      /40 environment[^]*\(\d of 4\d;[^]*errors \(40\)[^]*save-settings[^]*no workers[^]*npx kvorum apply/,
    );
    expect(report.match(/replaces an earlier one/g)).toHaveLength(40);
  });

  it('does not shorten the JSON', () => {
    const { outcomes } = JSON.parse(imported(many, '--json').out);
    expect(outcomes.filter(({ result }: any) => result === 'left out')).toHaveLength(40);
  });

  it('does not ask for an apply if the Pods have no edits', () => {
    expect(imported({}).out).not.toContain('apply');
  });
});
