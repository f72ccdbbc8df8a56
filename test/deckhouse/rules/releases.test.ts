import { factsOf, NEWEST_MINOR } from '../../../lib/deckhouse/known-releases';
import { ClusterConfiguration, GlobalSettings, ModuleConfig, NodeGroup } from '../../../lib/deckhouse';
import type { Program } from './outcome';
import { outcome } from './outcome';

const NETWORKS = { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' };

const moduleConfig =
  (name: string, version: number, settings: Record<string, unknown>): Program =>
  (chart) =>
    new ModuleConfig(chart, name, { metadata: { name }, spec: { enabled: true, version, settings } });
const cluster =
  (old: object, network?: object): Program =>
  (chart) => {
    new ClusterConfiguration(chart, 'cluster', { clusterType: 'Static', ...old });
    moduleConfig('cni-cilium', 1, { tunnelMode: 'VXLAN' })(chart);
    if (network !== undefined) moduleConfig('control-plane-manager', 3, { network })(chart);
  };
const group =
  (spec: object, name = 'worker'): Program =>
  (chart) =>
    new NodeGroup(chart, name, { metadata: { name }, spec: { nodeType: 'Static', ...spec } });
const codes = (program: Program, release: string, prefix = 'KV'): readonly string[] =>
  outcome(prefix, program, release).map((line) => line.slice(0, 6));

describe('the networks in 1.78', () => {
  it.each<[string, Program, string[]]>([
    ['in control-plane-manager', cluster({}, NETWORKS), []],
    ['in ClusterConfiguration', cluster(NETWORKS), ['KV3732']],
    [
      'one in each',
      cluster({ podSubnetCIDR: NETWORKS.podSubnetCIDR }, { serviceSubnetCIDR: '10.1.0.0/16' }),
      ['KV3732'],
    ],
    ['equal in both', cluster({ podSubnetCIDR: NETWORKS.podSubnetCIDR }, NETWORKS), ['KV3732', 'KV3734']],
    ['different in both', cluster({ podSubnetCIDR: '10.1.0.0/16' }, NETWORKS), ['KV3732', 'KV3733']],
    ['nowhere', cluster({}), ['KV3735', 'KV3735']],
    ['overlapping', cluster({}, { ...NETWORKS, serviceSubnetCIDR: '10.111.4.0/24' }), ['KV3704']],
    ['too small for a node', cluster({}, { ...NETWORKS, podSubnetNodeCIDRPrefix: '16' }), ['KV3705']],
  ])('%s', (_name, program, expected) => {
    expect(codes(program, '1.78').toSorted()).toEqual(expected);
  });

  it('are required in ClusterConfiguration before, and not deprecated', () => {
    expect(codes(cluster({}), '1.77')).toEqual(['KV1202', 'KV1202', 'KV1202']);
    expect(codes(cluster({ ...NETWORKS, kubernetesVersion: 'Automatic' }), '1.77')).toEqual([]);
  });
});

describe('other changes of 1.78', () => {
  const CLOUD = {
    classReference: { kind: 'YandexInstanceClass', name: 'master' },
    zones: ['ru-central1-a', 'ru-central1-d'],
  };
  const masters = (count: number): Program =>
    group({ nodeType: 'CloudPermanent', cloudInstances: { ...CLOUD, minPerZone: count, maxPerZone: count } }, 'master');

  it.each<[string, Program, string, string[], string[]]>([
    ['a fencing mode', group({ fencing: { mode: 'Slow' } }), 'KV', ['KV1207'], []],
    ['a short drain timeout', group({ nodeDrainTimeoutSecond: 29 }), 'KV', [], ['KV3318']],
    ['the shortest drain timeout', group({ nodeDrainTimeoutSecond: 30 }), 'KV', [], []],
    ['immutable workers', group({ systemType: 'Immutable' }), 'KV', ['KV1207'], []],
    ['immutable masters', group({ systemType: 'Immutable' }, 'master'), 'KV3319', ['KV1207'], ['KV3319']],
    ['long-lived tokens', moduleConfig('user-authn', 2, { idTokenTTL: '6h' }), 'KV37', [], ['KV3737']],
    ['tokens below the limit', moduleConfig('user-authn', 2, { idTokenTTL: '5h59m' }), 'KV37', [], []],
    ['the registry mode Local', moduleConfig('deckhouse', 1, { registry: { mode: 'Local' } }), 'KV', [], ['KV1208']],
    [
      'version 3 of global',
      moduleConfig('global', 3, { modules: { ingress: { enabled: false } } }),
      'KV',
      ['KV1207'],
      [],
    ],
    ['three masters of a migrated provider', masters(3), 'KV31', ['KV3101'], []],
    ['two masters of a migrated provider', masters(2), 'KV31', ['KV3101'], ['KV3101']],
  ])('%s', (_name, program, prefix, before, after) => {
    expect([codes(program, '1.77', prefix), codes(program, '1.78', prefix)]).toEqual([before, after]);
  });
});

describe('a release that is newer than the library', () => {
  const [newest, newer] = [`1.${NEWEST_MINOR}`, `1.${NEWEST_MINOR + 1}`];
  const { settings, kubernetes } = factsOf(NEWEST_MINOR);
  const kubernetesVersion = `1.${kubernetes[1] + 1}`;

  it.each<[string, Program]>([
    ['a field', group({ future: true })],
    ['a value', group({ fencing: { mode: 'Future' } })],
    ['a setting', moduleConfig('node-manager', settings['node-manager'], { future: true })],
    ['a settings version', moduleConfig('node-manager', settings['node-manager'] + 1, { future: true })],
    [
      'a Kubernetes version',
      moduleConfig('control-plane-manager', settings['control-plane-manager'], { kubernetesVersion }),
    ],
  ])('accepts %s with a warning, although the newest known release rejects it', (_name, program) => {
    expect(codes(program, newer).toSorted()).toEqual(['KV1214', 'KV3731']);
    expect(codes(program, newest)).toEqual([expect.stringMatching(/^KV120[147]$/)]);
  });

  it('still rejects a wrong type, and still runs the rules next to an unknown field', () => {
    expect(codes(group({ kubelet: { maxPods: 'many' } }), newer)).toEqual(['KV1203']);
    expect(codes(group({ future: true, nodeDrainTimeoutSecond: 1 }), newer)).toEqual(['KV3318']);
  });
});

it.each([
  ['1.77', '%s.%s.%s.example.com', []],
  ['1.77', '%s.%s.example.com', []],
  ['1.77', '%s.%s.%s.%s.example.com', ['KV1206']],
  ['1.78', '%s.%s.%s.example.com', ['KV3738']],
  ['1.78', '%s.%s.example.com', []],
])('in %s, the domain template %s of applications gives %j', (release, publicDomainTemplate, codes) => {
  const settings = { applications: { publicDomainTemplate } };
  const found = outcome(
    'KV',
    (chart) => new GlobalSettings(chart, 'global', { settings, newestVersion: true }),
    release,
  );
  expect(found.map((line) => line.slice(0, 6))).toEqual(codes);
});
