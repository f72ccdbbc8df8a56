import type { Chart } from 'cdk8s';

import { ExistingObjects } from '../../../../lib/deckhouse/existing-objects';
import type { NodeGroupSpec } from '../../../../lib/deckhouse/kinds/node-group-spec';
import { ClusterConfiguration } from '../../../../lib/deckhouse/resources/dhctl-documents';
import { acknowledged, found } from '../../../support/findings';
import { group, handWritten, judged, program } from '../../objects';

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const MASTER = 'node-role.kubernetes.io/master';
const COMPLETE = {
  nodeType: 'Static',
  disruptions: { approvalMode: 'Manual' },
  nodeTemplate: {
    labels: { [CONTROL_PLANE]: '', [MASTER]: '' },
    taints: [{ key: CONTROL_PLANE, effect: 'NoSchedule' }],
  },
} as const;
const { disruptions: _, ...WITHOUT_DISRUPTIONS } = COMPLETE;
const template = (fields: NonNullable<NodeGroupSpec['nodeTemplate']>): NodeGroupSpec => ({
  ...COMPLETE,
  nodeTemplate: { ...COMPLETE.nodeTemplate, ...fields },
});
const labels = 'c/master spec.nodeTemplate.labels';
const taints = 'c/master spec.nodeTemplate.taints';
const mode = 'c/master spec.disruptions.approvalMode';

describe.each<[string, NodeGroupSpec, string[]]>([
  [
    'KV3311 masters that are disrupted without asking',
    { ...COMPLETE, disruptions: { approvalMode: 'Automatic' } },
    [`KV3311 ${mode}: disruptions of the masters are not approved manually`],
  ],
  [
    'KV3311 masters without disruptions, which means Automatic',
    WITHOUT_DISRUPTIONS,
    [`KV3311 ${mode}: disruptions of the masters are not approved manually`],
  ],
  [
    'KV3312 masters whose label is not the one of a control plane',
    template({ labels: { [CONTROL_PLANE]: 'true', [MASTER]: '' } }),
    [`KV3312 ${labels}: the label ${CONTROL_PLANE} is not empty`],
  ],
  [
    'KV3316 masters without their old label',
    template({ labels: { [CONTROL_PLANE]: '' } }),
    [`KV3316 ${labels}: the label ${MASTER} is missing`],
  ],
  [
    'KV3313 masters that are only avoided',
    template({ taints: [{ key: CONTROL_PLANE, effect: 'PreferNoSchedule' }] }),
    [`KV3313 ${taints}: ordinary Pods can run on the masters`],
  ],
  [
    'KV3313 masters with another taint',
    template({ taints: [{ key: 'dedicated', effect: 'NoSchedule' }] }),
    [`KV3313 ${taints}: ordinary Pods can run on the masters`],
  ],
])('%s', (_title, spec, says) => {
  it('are reported, with the problem and its location', () => {
    expect(judged(spec, 'master')).toEqual(says);
  });

  it('are reported only for the group named master, and not if it is hand-written', () => {
    expect(judged(spec, 'masters')).toEqual([]);
    const { app, chart } = program();
    group(chart, 'own', { nodeType: 'Static' });
    handWritten(chart, 'NodeGroup', 'master', { spec });
    expect(found(app)).toEqual([]);
  });
});

it('a complete group has no findings', () => {
  expect(judged(COMPLETE, 'master')).toEqual([]);
});

it.each([
  ['KV3311', [`KV3312 ${labels}`, `KV3313 ${taints}`, `KV3316 ${labels}`]],
  ['KV3312', [`KV3311 ${mode}`, `KV3313 ${taints}`, `KV3316 ${labels}`]],
  ['KV3313', [`KV3311 ${mode}`, `KV3312 ${labels}`, `KV3316 ${labels}`]],
  ['KV3316', [`KV3311 ${mode}`, `KV3312 ${labels}`, `KV3313 ${taints}`]],
])('%s can be acknowledged', (code, left) => {
  const { app, chart } = program();
  group(chart, 'master', { nodeType: 'Static' });
  expect(acknowledged(app, code)).toEqual(left);
});

describe('KV3317: the type of a group', () => {
  const staticCluster = (chart: Chart): void => {
    new ClusterConfiguration(chart, 'cluster', {
      clusterType: 'Static',
      podSubnetCIDR: '10.111.0.0/16',
      serviceSubnetCIDR: '10.222.0.0/16',
      kubernetesVersion: 'Automatic',
    });
  };
  const said = (build: (chart: Chart) => void): string[] => {
    const { app, chart } = program('1.76');
    ExistingObjects.of(chart).addInstanceClass('YandexInstanceClass', 'm');
    build(chart);
    return found(app).filter((line) => /KV3317|KV3101/.test(line));
  };
  const machines = (zones: readonly string[]): NodeGroupSpec => ({
    ...COMPLETE,
    nodeType: 'CloudEphemeral',
    cloudInstances: { minPerZone: 1, maxPerZone: 1, zones, classReference: { kind: 'YandexInstanceClass', name: 'm' } },
  });

  it('of the masters is not CloudEphemeral, and their zones are counted', () => {
    expect(said((chart) => group(chart, 'master', machines(['ru-central1-a', 'ru-central1-b'])))).toEqual([
      'KV3101 c/master spec.cloudInstances',
      'KV3317 c/master spec.nodeType',
    ]);
    expect(said((chart) => group(chart, 'worker', machines(['ru-central1-a', 'ru-central1-b'])))).toEqual([]);
  });

  it.each([
    ['master', true],
    ['worker', true],
    ['master', false],
  ])('is not CloudPermanent in a static cluster (%s, static: %p)', (name, isStatic) => {
    const build = (chart: Chart): void => {
      if (isStatic) staticCluster(chart);
      group(chart, name, { ...COMPLETE, nodeType: 'CloudPermanent' });
    };
    expect(said(build)).toEqual(isStatic ? [`KV3317 c/${name} spec.nodeType`] : []);
  });

  it('may be Static in a static cluster', () => {
    expect(said((chart) => (staticCluster(chart), group(chart, 'master', COMPLETE)))).toEqual([]);
  });
});
