import { Chart, JsonPatch } from 'cdk8s';

import type { KvorumError } from '../../lib';
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue } from '../../lib';
import type { DeckhouseProps } from '../../lib/deckhouse';
import {
  CertManager,
  Cni,
  ControlPlaneManager,
  Deckhouse,
  DeckhouseRelease,
  ModuleConfig,
  NodeGroup,
} from '../../lib/deckhouse';
import { Manifests } from '../../lib/existing';
import { codesOf } from '../support/errors';
import { asRunning } from './running';

type Program = (chart: Chart) => unknown;

const NEW: object = { newField: 'fresh' };
const V2 = 'KV3003:NodeGroup.deckhouse.io/v2';

function appOf(program: Program, acknowledged: readonly string[] = [], release = '1.76'): ClusterApp {
  const app = ClusterApp.forTesting();
  for (const code of acknowledged) Findings.of(app).acknowledge(code, 'our Deckhouse has it');
  const chart = new Chart(app, 'c');
  DeckhouseRelease.of(release).setFor(chart);
  program(chart);
  return app;
}

function outputOf(...args: Parameters<typeof appOf>): string {
  const files = appOf(...args).render();
  return files.flatMap(({ path, text }) => (/\.ya?ml$/.test(path) ? text : [])).join('');
}

const group =
  (spec: object, apiVersion = 'deckhouse.io/v1') =>
  (chart: Chart) =>
    new NodeGroup(chart, 'web', { apiVersion, metadata: { name: 'web' }, spec: { nodeType: 'Static', ...spec } });

const manifest =
  (spec: object, apiVersion = 'deckhouse.io/v1'): Program =>
  (chart) =>
    Manifests.fromYaml(
      chart,
      'all',
      JSON.stringify({
        apiVersion,
        kind: 'NodeGroup',
        metadata: { name: 'web' },
        spec: { nodeType: 'Static', ...spec },
      }),
    );

const flannel =
  (spec: object): Program =>
  (chart) =>
    new ModuleConfig(chart, 'cni', { metadata: { name: 'cni-flannel' }, spec: { version: 1, ...spec } });

const cluster =
  (props: DeckhouseProps): Program =>
  (chart) =>
    asRunning(
      new MultiMasterCluster(chart.node.root, 'prod', {
        replicas: 1,
        distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium(), ...props }),
        infrastructure: new ExistingHosts({ masters: [{ name: 'master-0', address: '192.168.0.1' }] }),
      }),
    );

describe.each<[string, string, (fields: object) => Program]>([
  ['an object', 'NodeGroup.spec', group],
  [
    'a list',
    'NodeGroup.spec.nodeTemplate.taints',
    (fields) => group({ nodeTemplate: { taints: [{ key: 'dedicated', effect: 'NoSchedule', ...fields }] } }),
  ],
  [
    'a patch',
    'NodeGroup.spec.kubelet',
    (fields) => (chart) => group({})(chart).addJsonPatch(JsonPatch.add('/spec/kubelet', fields)),
  ],
  ['Manifests', 'NodeGroup.spec', manifest],
  ['a ModuleConfig', 'cni-flannel', (settings) => flannel({ settings })],
  ['typed settings', 'cert-manager', (settings) => (chart) => new CertManager(chart, 'certs', { settings })],
  ["a cluster's CNI", 'cni-cilium', (fields) => cluster({ cni: Cni.cilium({ tunnelMode: 'VXLAN', ...fields }) })],
  [
    "a cluster's API server",
    'control-plane-manager.apiserver',
    (apiserver) => cluster({ controlPlaneManager: { apiserver } }),
  ],
  ["a cluster's masters", 'NodeGroup.spec.kubelet', (kubelet) => cluster({ masters: { kubelet } })],
  ["a cluster's dhctl document", 'ClusterConfiguration', (install) => cluster({ install })],
])('an unknown field in %s', (_, owner, programWith) => {
  const code = `KV1201:${owner}.newField`;

  it('is an error that says how to acknowledge it', () => {
    expect(() => outputOf(programWith(NEW))).toThrow(`Findings.of(app).acknowledge('${code}', 'reason')`);
  });

  it('is written once it is acknowledged', () => {
    expect(outputOf(programWith(NEW), [code])).toContain('newField: fresh');
  });

  it('does not hide the next typo', () => {
    expect(() => outputOf(programWith({ ...NEW, tpyo: 1 }), [code])).toThrow(/^KV1201 .*tpyo/);
  });
});

describe('an acknowledged field', () => {
  it('is in the report, and an acknowledgement without a field is a warning', () => {
    const files = appOf(group(NEW), ['KV1201:NodeGroup.spec.newField', 'KV1201:NodeGroup.spec.gone']).render();
    const report = JSON.parse(files.find(({ path }) => path.endsWith('report.json'))!.text);
    expect(report.acknowledgements).toMatchObject([{ code: 'KV1201', property: 'spec.newField' }]);
    expect(report.warnings.filter(({ code }: KvorumError) => code < 'KV2')).toMatchObject([
      { given: 'KV1201:NodeGroup.spec.gone' },
    ]);
  });

  it('leaves the settings and the rules checked', () => {
    const codes = ['KV1201:ModuleConfig.spec.newField', 'KV1201:NodeGroup.spec.newField'];
    expect(codesOf(() => appOf(flannel({ ...NEW, settings: { podNetworkMode: 'x' } }), codes))).toEqual(['KV1204']);
    expect(() => appOf(group({ ...NEW, disruptions: { approvalMode: 'RollingUpdate' } }), codes)).toThrow(
      /KV3.*disruptions/,
    );
  });

  it('keeps a secret out of the ordinary manifest', () => {
    const settings: object = { newField: SecretValue.fromEnv('TOKEN') };
    const files = appOf(
      (chart) => new CertManager(chart, 'certs', { settings }),
      ['KV1201:cert-manager.newField'],
    ).render();
    expect(files.filter(({ text }) => text.includes('newField: ')).map(({ path }) => path)).toEqual([
      'c-secrets.k8s.yaml',
    ]);
  });
});

it.each<[string, Program, string]>([
  ['by the code alone', group(NEW), 'KV1201'],
  ['by the name of another module', flannel({ settings: NEW }), 'KV1201:cni-cilium.newField'],
  [
    'where the conversion would drop it',
    (chart) => new ControlPlaneManager(chart, 'm', { settings: { apiserver: { publishAPI: NEW } } }),
    'KV1201:control-plane-manager.apiserver.publishAPI.newField',
  ],
])('a constructor does not accept an unknown field %s', (_, program, code) => {
  expect(codesOf(() => appOf(program, [code]))).toEqual(['KV1201']);
});

it.each(['KV1201:', 'KV1204:NodeGroup.spec.nodeType'])('%s is not a code', (code) => {
  expect(codesOf(() => appOf(group({}), [code]))).toEqual(['KV1001']);
});

describe.each([
  ['an object', group],
  ['Manifests', manifest],
])('an unknown API version of %s', (_, programWith) => {
  const program = programWith({}, 'deckhouse.io/v2');

  it('is written once it is acknowledged, and the fields are still checked', () => {
    expect(() => outputOf(program)).toThrow(`acknowledge('${V2}', 'reason')`);
    expect(outputOf(program, [V2])).toContain('apiVersion: deckhouse.io/v2');
    expect(codesOf(() => outputOf(programWith(NEW, 'deckhouse.io/v2'), [V2]))).toEqual(['KV1201']);
    expect(codesOf(() => outputOf(programWith({}, 'deckhouse.io/v3'), [V2]))).toEqual(['KV3003']);
  });

  it('needs no acknowledgement in a release that is newer than the library', () => {
    expect(outputOf(program, [], '1.199')).toContain('apiVersion: deckhouse.io/v2');
  });
});

it('a misspelled API group cannot be acknowledged', () => {
  expect(codesOf(() => appOf(group({}, 'deckhous.io/v1'), ['KV3003:NodeGroup.deckhous.io/v1']))).toEqual(['KV3003']);
});
