import { basename, join } from 'node:path';

import { ARBITER, ARBITER_TRAITS } from '../../lib/deckhouse/nodes/arbiter';
import { kvorum } from '../cli/kvorum';
import { entriesOf, freshFolder, textsBelow } from '../support/folders';
import type { Files } from './samples';
import {
  d8,
  GROUP,
  HAPROXY,
  INSTALL,
  KEEPALIVED,
  KUBEADM,
  MASTER_NODES,
  moduleConfig,
  nodeObject,
  PLATFORM,
  POLICY,
  put,
  staticGroup,
  staticInstance,
  stream,
  withPassword,
} from './samples';

const folder = freshFolder();
const start = (files: Files, ...args: readonly string[]) =>
  kvorum('import', put(join(folder(), 'old'), files), '--into', join(folder(), 'prod'), ...args);

function imported(files: Files, ...args: readonly string[]) {
  const { out, err } = start(files, '--json', ...args);
  expect(err).toBe('');
  const { outcomes, obstacle, notes } = JSON.parse(out);
  const project = textsBelow(join(folder(), 'prod'));
  const subjects = (result: string): string[] =>
    outcomes
      .filter((one: any) => one.result === result)
      .map((one: any) => basename(one.subject))
      .sort();
  return { out, obstacle, notes: notes.join('\n'), subjects, project, program: project['cluster.ts'] };
}
const NODES = { 'nodes.yaml': stream(...MASTER_NODES) };

it('prefers the whole cluster, then layer 1, then Manifests', () => {
  const spare = [
    staticGroup('db', 1),
    staticInstance('db-0', '10.7.0.30', 'db'),
    staticInstance('db-1', '10.7.0.31', 'db'),
  ];
  const { obstacle, subjects, program, project } = imported({
    ...NODES,
    'a.yaml': stream(...PLATFORM, INSTALL, ...spare, d8('v1', 'Widget', 'a', {})),
  });
  expect([obstacle, subjects('different'), subjects('added')]).toEqual([
    undefined,
    ['control-plane-manager', 'global'],
    [],
  ]);
  expect(program).toContain("{ name: 'cp-0', address: '10.7.0.10', bootstrapped: true }");
  expect(program).toContain("{ name: 'web-0', address: '10.7.0.20', group: 'web' }");
  expect(program).toContain("JsonPatch.add('/metadata/annotations/example.com~1owner', 'net')");
  expect(program).toContain("new NodeGroup(scope, 'NodeGroup-db'");
  expect(project).toMatchObject({
    'audit-policy.yaml': POLICY,
    'manifests/widget-a.yaml': expect.any(String),
    'kvorum.lock.json': expect.stringContaining('10.244.0.0/16'),
  });
});

it('warns about the objects that it adds, and does not enable auditing', () => {
  const { subjects, project } = imported({ 'a.yaml': GROUP }, '--master', 'a=10.7.0.1');
  expect(subjects('added')).toEqual(['control-plane-manager', 'global', 'master']);
  expect(project['kvorum.lock.json']).not.toContain('10.111.0.0');
});

it('names the dhctl documents that it adds', () => {
  const { notes } = imported({ ...NODES, 'a.yaml': stream(...PLATFORM, INSTALL) });
  expect(notes).toContain('The input has no InitConfiguration, and the program adds one to prod/dhctl/config.yml');
  expect(notes).not.toContain('The input has no ClusterConfiguration');
});

it.each([
  [true, { 'a.yaml': stream({ ...d8('v1', 'Widget', 'a', { size: null }), status: { ready: true } }) }],
  [false, { 'a.cfg': HAPROXY }],
])('says what the comparison of objects ignores: %s', (isSaid, files) => {
  expect(imported(files).project['import-report.txt']!.includes('compared without status')).toBe(isSaid);
});

it('copies the null values of a custom resource, and the line feed that kubectl adds', () => {
  const release =
    'apiVersion: example.org/v1\nkind: Release\nmetadata: { name: a }\nspec:\n  limits: null\n  job: |\n    run';
  const { subjects, project } = imported({ 'a.yaml': release });
  expect(subjects('equal')).toEqual(['a']);
  expect(Object.values(project)).toContainEqual(expect.stringContaining('  limits: null\n  job: |\n    run\n'));
});

it('says how to get a whole cluster from balancer files alone', () => {
  expect(imported({ 'a.cfg': HAPROXY }).obstacle).toMatch(/--context, or .* kubeadm-config/);
});

it('keeps settings of an older version', () => {
  const { obstacle, program } = imported({
    ...NODES,
    'a.yaml': stream(moduleConfig('global', { version: 1, settings: { storageClass: 'ssd' } })),
  });
  expect(obstacle).toBeUndefined();
  expect(program).toContain("JsonPatch.add('/spec/version', 1)");
});

it('finds an arbiter', () => {
  const arbiter = [
    d8('v1', 'NodeGroup', ARBITER, { nodeType: 'Static', nodeTemplate: ARBITER_TRAITS }),
    nodeObject('third', '10.7.0.9', { 'node.deckhouse.io/group': ARBITER }),
  ];
  const { obstacle, program } = imported({ 'a.yaml': stream(...MASTER_NODES.slice(1), ...arbiter) });
  expect([obstacle, program]).toEqual([undefined, expect.stringContaining("replicas: '2+arbiter'")]);
});

it.each([
  ['no masters', {}, 'the input does not list the masters'],
  ['two masters', { 'nodes.yaml': stream(...MASTER_NODES.slice(1)) }, 'cannot have this number of masters'],
])('with %s, reproduces every object in a chart, and explains why', (_, more, reason) => {
  const { obstacle, subjects, project } = imported({ ...more, 'a.yaml': stream(...PLATFORM) });
  expect(obstacle).toContain(reason);
  expect(subjects('equal')).toHaveLength(PLATFORM.length);
  expect(project['kvorum.lock.json']).toBeUndefined();
});

it('passes through an object that the library rejects', () => {
  const { program, notes, subjects } = imported({ ...NODES, 'a.yaml': `${GROUP}  kubelet: 1\n` });
  expect(program).toContain("unchecked: ['NodeGroup/web']");
  expect(notes).toContain('NodeGroup/web is passed on unchecked: KV1203');
  expect(subjects('equal')).toEqual(['web']);
});

it('acknowledges unknown fields and API versions by name, and keeps the whole cluster', () => {
  const { program, notes, obstacle, subjects } = imported({
    ...NODES,
    'a.yaml': `${GROUP}  newField: 1\n`,
    'b.yaml': GROUP.replace('/v1', '/v2').replace('web', 'db'),
    'c.yaml': stream(
      { ...INSTALL, newOption: 2 },
      {
        apiVersion: 'deckhouse.io/v1alpha1',
        kind: 'ModuleConfig',
        metadata: { name: 'control-plane-manager' },
        spec: { enabled: true, version: 2, settings: { apiserver: { newSetting: 3 } } },
      },
    ),
  });
  expect(obstacle).toBeUndefined();
  expect(program!.match(/KV\d+:[^']+/g)!.sort()).toEqual([
    'KV1201:ClusterConfiguration.newOption',
    'KV1201:NodeGroup.spec.newField',
    'KV1201:control-plane-manager.apiserver.newSetting',
    'KV3003:NodeGroup.deckhouse.io/v2',
  ]);
  for (const field of ['newField: 1', 'newOption: 2', 'newSetting: 3'])
    expect(program).toContain(`...({ ${field} } as object)`);
  expect(program).not.toContain('unchecked');
  expect(notes).toContain('KV1201:NodeGroup.spec.newField, which kvorum does not know');
  expect(subjects('equal')).toEqual(['ClusterConfiguration', 'db', 'web']);
});

it('acknowledges advice that the cluster does not follow', () => {
  const { obstacle, program } = imported({
    ...NODES,
    'a.yaml': stream(PLATFORM.at(-1)!, moduleConfig('control-plane-manager', { enabled: true })),
  });
  expect([obstacle, program]).toEqual([undefined, expect.stringContaining("acknowledge('KV3907'")]);
});

it('imports the flags common to all static Pods, and reports the others', () => {
  const pod = (name: string, ...more: readonly string[]) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `kube-scheduler-${name}`, namespace: 'kube-system' },
    spec: { containers: [{ command: ['kube-scheduler', '--leader-elect=true', '--bind-address=0.0.0.0', ...more] }] },
  });
  const { program, notes, subjects } = imported({
    ...NODES,
    'a.yaml': KUBEADM,
    'b.yaml': POLICY,
    'pods.yaml': stream(pod('a', '--v=5'), pod('b')),
  });
  expect(program).toContain("scheduler: { extraArgs: { 'bind-address': '0.0.0.0' } }");
  expect(notes).toMatch(/kube-scheduler-a .* not in the program: added --v;/);
  expect(subjects('equal')).toEqual(['Policy']);
});

it('keeps an external etcd, and takes the masters from haproxy', () => {
  const external = { endpoints: ['https://10.7.0.50:2379'], caFile: '/a/ca', certFile: '/a/crt', keyFile: '/a/key' };
  const { obstacle, program, notes } = imported({
    'a.yaml': KUBEADM + stream({ etcd: { external } }),
    'a.cfg': HAPROXY,
  });
  expect([obstacle, program]).toEqual([undefined, expect.stringContaining('new EtcdConnection')]);
  expect(notes).toContain('cp-0, cp-1, cp-2');
});

it.each([
  ['new Haproxy', HAPROXY],
  ['new ExistingHaproxy', HAPROXY.replaceAll('1h', '50s')],
  ['existingFile(', HAPROXY.replace(':8443', ':8443 accept-proxy')],
  ['existingFile(', HAPROXY.replace('  http-check expect status 200\n', '')],
  ['existingFile(', `${HAPROXY}  default-server inter 1s\n`],
  ['existingFile(', `${HAPROXY}defaults\n  mode http\n`],
  ['new ExistingKeepalived', withPassword('a').replace('77', '51')],
  ['existingFile(', `${KEEPALIVED}include more.conf\n`],
])('a balancer becomes %s (%#)', (expected, content) => {
  const { program, subjects } = imported({ 'a.conf': content });
  expect(program).toContain(expected);
  expect(subjects(expected.endsWith('Haproxy') ? 'different' : 'equal')).toEqual(['a.conf']);
});

it.each([
  [1, { 'a.yaml': 'apiVersion: v1\nkind: [' }, []],
  [1, { 'values.yaml': 'a: 1' }, []],
  [64, { 'a.yaml': GROUP }, ['--master', 'a']],
])('exits with %d, and writes nothing (%#)', (code, files, args) => {
  expect(start(files, ...args).code).toBe(code);
  expect(entriesOf(folder())).toEqual(['old']);
});

it('explains why it imports no machine config', () => {
  const { code, err } = start({ 'a.bu': 'variant: fcos\nversion: 1.5.0\n' });
  expect(code).toBe(1);
  expect(err).toMatch(/machine configs, .*a\.bu/);
});

it('does not touch a folder that is in use', () => {
  const used = put(join(folder(), 'prod'), { 'cluster.ts': 'mine' });
  expect(start({ 'a.yaml': GROUP }).code).toBe(1);
  expect(textsBelow(used)).toEqual({ 'cluster.ts': 'mine' });
});

it('does not mistake a kubeadm cluster for Deckhouse because of a Secret with a policy', () => {
  const { program, subjects } = imported({ ...NODES, 'a.yaml': KUBEADM, 'b.yaml': stream(PLATFORM.at(-1)!) });
  expect([program, subjects('equal')]).toEqual([expect.stringContaining('new ExistingKubeadm'), ['audit-policy']]);
});

describe('an object with several definitions', () => {
  const widget = (size: number): string => stream(d8('v1', 'Widget', 'a', { size }));
  const old = (path: string): string => join(folder(), 'old', path);
  const leftOut = (out: string): readonly string[] =>
    JSON.parse(out)
      .outcomes.filter(({ subject }: any) => subject.includes(' at '))
      .map(({ result, subject, reasons }: any) => `${result}: ${subject}: ${reasons}`.replaceAll(old('/'), ''));
  const ENVIRONMENTS = { 'prod/a.yaml': widget(1), 'same/a.yaml': widget(1), 'stage/a.yaml': widget(2) };

  it('uses the first one, and the report lists both', () => {
    const { out, project, notes, subjects } = imported(ENVIRONMENTS);
    expect(project['manifests/widget-a.yaml']).toContain('size: 1');
    expect(subjects('equal')).toEqual(['a']);
    expect(leftOut(out)).toEqual([
      expect.stringMatching(/^left out: Widget\/a at stage\/a.yaml:1: .* at prod\/a.yaml:1\. .* before the others$/),
    ]);
    expect(notes).toContain('import the files of each cluster separately');
  });

  it('uses the other one if its folder is given first', () => {
    const all = put(old(''), ENVIRONMENTS);
    expect(kvorum('import', old('stage'), all, '--into', join(folder(), 'prod')).code).toBe(0);
    expect(textsBelow(join(folder(), 'prod'))['manifests/widget-a.yaml']).toContain('size: 2');
  });

  it.each(['patches: [{ path: a.yaml }]', 'patchesStrategicMerge: [./a.yaml]'])('is not one of %s', (patches) => {
    const { out, project } = imported({
      'dev/kustomization.yaml': `resources: [../shared]\n${patches}\n`,
      'dev/a.yaml': widget(2),
      'shared/a.yaml': widget(1),
    });
    expect(project['manifests/widget-a.yaml']).toContain('size: 1');
    expect(JSON.parse(out).outcomes).toContainEqual({
      subject: old('dev/a.yaml'),
      result: 'left out',
      reasons: [expect.stringMatching(/kubectl kustomize \S+dev'? \|/)],
    });
  });

  it('uses the last one of a file, as kubectl apply does', () => {
    const { out, project } = imported({ 'a.yaml': `${widget(1)}\n---\n${widget(2)}` });
    expect(project['manifests/widget-a.yaml']).toContain('size: 2');
    expect(leftOut(out)).toEqual([expect.stringContaining('remove that one from the file')]);
  });

  it('gives a whole cluster, with the version from the chosen definition', () => {
    const { obstacle, program } = imported({ ...NODES, 'a.yaml': KUBEADM, 'b.yaml': KUBEADM.replace('34.1', '33.1') });
    expect([obstacle, program]).toEqual([undefined, expect.stringContaining("'1.34.1'")]);
  });
});

it.each([
  ['a cluster', 'v1.76.3', '1.76.3', { ...NODES, 'a.yaml': stream(...PLATFORM, INSTALL) }],
  ['a cluster', '1.76', '1.76', { ...NODES, 'a.yaml': stream(...PLATFORM, INSTALL) }],
  ['a chart', '1.76.3', '1.76.3', { 'group.yaml': GROUP }],
])('the program for %s keeps the release of --deckhouse %s', (_, given, written, files) => {
  expect(imported(files, '--deckhouse', given).program).toContain(`DeckhouseRelease.of('${written}')`);
});
