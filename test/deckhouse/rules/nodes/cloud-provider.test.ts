import { ApiObject, Chart } from 'cdk8s';
import type { Construct } from 'constructs';
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import {
  ClusterConfiguration,
  Cni,
  Deckhouse,
  DeckhouseRelease,
  DhctlCloud,
  ExistingObjects,
  ModuleConfig,
  NodeGroup,
  YandexInstanceClass,
} from 'kvorum/deckhouse';

import { program as hybrid } from '../../../../examples/deckhouse-hybrid/main';
import { MASTERS } from '../../../kubeadm/clusters';
import { sentence } from '../../../support/errors';
import { foundOf } from '../../../support/findings';
import { CLOUDS } from '../../clouds';

type Part = (scope: Construct) => unknown;

const SECRET_NAME = 'd8-provider-cluster-configuration';

const cloudGroup =
  (kind: 'YandexInstanceClass' | 'OpenStackInstanceClass' = 'YandexInstanceClass', id = 'group'): Part =>
  (scope) => {
    new YandexInstanceClass(scope, 'class', { metadata: { name: 'burst' }, spec: { cores: 4, memory: 8192 } });
    const cloudInstances = { classReference: { kind, name: 'burst' }, minPerZone: 0, maxPerZone: 2 };
    new NodeGroup(scope, id, { metadata: { name: 'burst' }, spec: { nodeType: 'CloudEphemeral', cloudInstances } });
  };
const group =
  (nodeType: 'Static' | 'CloudStatic'): Part =>
  (scope) =>
    new NodeGroup(scope, 'group', { metadata: { name: 'manual' }, spec: { nodeType } });
const provider =
  (cloud: string, spec: object = {}): Part =>
  (scope) =>
    new ModuleConfig(scope, cloud, { metadata: { name: `cloud-provider-${cloud}` }, spec: { enabled: true, ...spec } });
const secret =
  (namespace = 'kube-system'): Part =>
  (scope) =>
    new ApiObject(scope, 'secret', { apiVersion: 'v1', kind: 'Secret', metadata: { name: SECRET_NAME, namespace } });

function reported(parts: readonly Part[], props: Partial<MultiMasterClusterProps> = {}): readonly string[] {
  const cluster = new MultiMasterCluster(ClusterApp.forTesting(), 'prod', {
    replicas: 3,
    distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium() }),
    infrastructure: new ExistingHosts({ masters: MASTERS }),
    ...props,
  });
  for (const part of parts) part(cluster);
  return foundOf(cluster.node.root, 'KV3337').map(sentence);
}

describe('a cloud group in a cluster on static hosts', () => {
  const NO_MODULE = 'the group burst is CloudEphemeral, but no ModuleConfig enables cloud-provider-yandex';
  const NO_SECRET = `the group burst is CloudEphemeral, but the program has no Secret kube-system/${SECRET_NAME}`;

  it.each<[string, readonly Part[], string]>([
    ['nothing else', [cloudGroup()], NO_MODULE],
    ['only the Secret', [cloudGroup(), secret()], NO_MODULE],
    ['a disabled module', [cloudGroup(), secret(), provider('yandex', { enabled: false })], NO_MODULE],
    ["another cloud's module", [cloudGroup(), secret(), provider('openstack')], NO_MODULE],
    ['only the module', [cloudGroup(), provider('yandex')], NO_SECRET],
    ['the Secret in another namespace', [cloudGroup(), provider('yandex'), secret('default')], NO_SECRET],
    [
      'no instance class',
      [group('CloudStatic')],
      'the group manual is CloudStatic, but no ModuleConfig enables a cloud provider',
    ],
  ])('is reported with %s', (_what, parts, message) => {
    expect(reported(parts)).toEqual([message]);
  });

  it.each<[string, readonly Part[]]>([
    ['the module and the Secret', [cloudGroup(), provider('yandex'), secret()]],
    ['a module that has its own settings', [cloudGroup('OpenStackInstanceClass'), provider('openstack')]],
    ['any provider, without an instance class', [group('CloudStatic'), provider('vsphere')]],
    ['the settings of 1.78', [cloudGroup(), provider('yandex', { version: 2, settings: { provider: {}, nodes: {} } })]],
    [
      'a declared module',
      [cloudGroup(), (scope) => ExistingObjects.of(scope).addModuleConfig('cloud-provider-yandex')],
    ],
    [
      'a declared Secret',
      [cloudGroup(), provider('yandex'), (scope) => ExistingObjects.of(scope).addSecret('kube-system', SECRET_NAME)],
    ],
    [
      'a declared instance class',
      [
        cloudGroup('OpenStackInstanceClass'),
        (scope) => ExistingObjects.of(scope).addInstanceClass('OpenStackInstanceClass', 'burst'),
      ],
    ],
    ['the ID that an import gives it', [cloudGroup('YandexInstanceClass', 'NodeGroup-burst')]],
  ])('is not reported with %s', (_what, parts) => {
    expect(reported(parts)).toEqual([]);
  });
});

it('nothing is reported for static groups, in a cloud, or if others have installed the cluster', () => {
  expect(reported([group('Static')])).toEqual([]);
  expect(reported([cloudGroup()], { infrastructure: new DhctlCloud({ configuration: CLOUDS.yandex }) })).toEqual([]);
  expect(reported([cloudGroup()], { infrastructure: undefined })).toEqual([]);
});

it('nothing is reported for single constructs', () => {
  const chart = new Chart(ClusterApp.forTesting(), 'nodes');
  DeckhouseRelease.V1_76.setFor(chart);
  const networks = { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' };
  new ClusterConfiguration(chart, 'cluster', { clusterType: 'Static', kubernetesVersion: 'Automatic', ...networks });
  cloudGroup()(chart);
  expect(foundOf(chart.node.root, 'KV3337')).toEqual([]);
});

it("the hybrid example is not reported, and its provider's module comes with the Secret, not with dhctl", () => {
  const app = ClusterApp.forTesting();
  hybrid(app);
  expect(foundOf(app, 'KV3337')).toEqual([]);
  const files = app.render().filter(({ path }) => /\.ya?ml$/.test(path));
  const withModule = files.filter(({ text }) => text.includes('name: cloud-provider-yandex'));
  expect(withModule.map(({ path }) => path)).toEqual(['prod.k8s.yaml']);
});
