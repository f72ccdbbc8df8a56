import { ClusterConfiguration, ExistingObjects, ModuleConfig } from '../../../lib/deckhouse';
import { handWritten } from '../objects';
import type { Program } from './outcome';
import { outcome } from './outcome';

const cluster =
  (fields: object = {}): Program =>
  (chart) =>
    new ClusterConfiguration(chart, 'cluster', {
      clusterType: 'Static',
      podSubnetCIDR: '10.111.0.0/16',
      serviceSubnetCIDR: '10.222.0.0/16',
      kubernetesVersion: 'Automatic',
      ...fields,
    });
const moduleConfig =
  (name: string, enabled = true): Program =>
  (chart) =>
    new ModuleConfig(chart, name, { metadata: { name }, spec: { enabled } });
const all =
  (...programs: Program[]): Program =>
  (chart) =>
    programs.forEach((program) => program(chart));

const SAYS = 'clusterType: no CNI is enabled (Static)';

describe('a static cluster has a CNI', () => {
  it.each<[string, Program, string, string]>([
    ['1.66', cluster(), '1.66', 'KV3722'],
    ['1.76', cluster(), '1.76', 'KV3722'],
    ['1.77', cluster(), '1.77', 'KV3721'],
    ['1.78', cluster(), '1.78', 'KV3721'],
    ['1.77, where it is switched off', all(cluster(), moduleConfig('cni-cilium', false)), '1.77', 'KV3721'],
    ['1.77, with another module', all(cluster(), moduleConfig('cilium-hubble')), '1.77', 'KV3721'],
  ])('a missing one is reported for %s', (_what, program, release, code) => {
    expect(outcome('KV372', program, release)).toEqual([`${code} ${SAYS}`]);
  });

  it.each<[string, Program]>([
    ['Cilium', all(cluster(), moduleConfig('cni-cilium'))],
    ['Flannel', all(cluster(), moduleConfig('cni-flannel'))],
    ['a bridge', all(cluster(), moduleConfig('cni-simple-bridge'))],
    [
      'a hand-written ModuleConfig',
      all(cluster(), (chart) =>
        handWritten(chart, 'ModuleConfig', 'cni-cilium', {
          apiVersion: 'deckhouse.io/v1alpha1',
          spec: { enabled: true },
        }),
      ),
    ],
    [
      'one that another program switches on',
      all(cluster(), (chart) => ExistingObjects.of(chart).addModuleConfig('cni-cilium')),
    ],
    [
      'several nodes that exist',
      all(cluster(), (chart) => {
        ExistingObjects.of(chart).addNodeAddress('10.0.0.1');
        ExistingObjects.of(chart).addNodeAddress('10.0.0.2');
      }),
    ],
    ['no ClusterConfiguration', moduleConfig('global')],
    ['a cloud, where dhctl chooses', cluster({ clusterType: 'Cloud', cloud: { provider: 'AWS', prefix: 'prod' } })],
  ])('nothing is reported with %s', (_what, program) => {
    for (const release of ['1.76', '1.77']) expect(outcome('KV372', program, release)).toEqual([]);
  });
});
