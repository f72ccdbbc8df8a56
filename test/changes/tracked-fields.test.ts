import type { Change, ClusterRecord } from 'kvorum/operations';
import { ClusterChanges } from 'kvorum/operations';

import { isTracked } from '../../lib/changes/lock/tracked-fields';
import { migrated } from './earlier-lock';

const RUNNING: ClusterRecord = {
  platform: 'Deckhouse',
  masters: 3,
  hosts: {},
  fields: { 'ClusterConfiguration podSubnetCIDR': { value: '10.111.0.0/16', change: 'refused' } },
  held: {},
  objects: { 'NodeGroup/worker': 'f4d166102c2e' },
  tracked: { ClusterConfiguration: ['podSubnetCIDR'], NodeGroup: ['spec.kubelet', '!spec.kubelet.rootDir'] },
};

const changesOf = (before: Partial<ClusterRecord>, after: Partial<ClusterRecord>): readonly Change[] =>
  new ClusterChanges('prod', { ...RUNNING, ...before }, { ...RUNNING, ...after }).changes;

describe('the fields tracked when a lock was written', () => {
  it.each([
    ['NodeGroup/worker', 'spec.kubelet.maxPods', true],
    ['NodeGroup/worker', 'spec.kubelet', true],
    ['NodeGroup/worker', 'spec.kubeletX', false],
    ['NodeGroup/worker', 'spec.kubelet.rootDir', false],
    ['NodeGroup/worker', 'spec', false],
    ['StaticInstance/worker-0', 'spec.address', undefined],
  ])('%s %s: %s', (object, property, expected) => {
    expect(isTracked(RUNNING, object, property)).toBe(expected);
  });

  it('are known for list entries, and for version 1 locks', () => {
    const { tracked: _tracked, ...record } = RUNNING;
    const isKnown = (property: string) => isTracked(migrated(record), 'YandexClusterConfiguration', property);
    expect(isKnown('nodeGroups.worker.replicas')).toBe(true);
    expect(isKnown('nodeGroups."a.b".instanceClass.cores')).toBe(true);
    expect(isKnown('nodeGroups[0].replicas')).toBe(true);
    expect(isKnown('nodeGroups')).toBe(false);
    expect(isKnown('zones')).toBe(false);
  });
});

describe('a library that tracks more fields than the one that wrote the lock', () => {
  const serviceSubnet = { value: '10.222.0.0/16', change: 'refused' } as const;
  const more = {
    fields: { ...RUNNING.fields, 'ClusterConfiguration serviceSubnetCIDR': serviceSubnet },
    tracked: { ClusterConfiguration: ['podSubnetCIDR', 'serviceSubnetCIDR'] },
  };

  it('reports that it cannot compare them, and rejects nothing', () => {
    expect(changesOf({}, more)).toEqual([
      { subject: 'ClusterConfiguration', property: 'serviceSubnetCIDR', effect: 'not compared', delivery: 'person' },
    ]);
  });

  it('rejects a new value for a field that was tracked and absent', () => {
    expect(changesOf({ tracked: more.tracked }, more)).toEqual([expect.objectContaining({ effect: 'refused' })]);
  });

  it('still rejects a changed value of a field that both track', () => {
    const other = { value: '10.0.0.0/16', change: 'refused' } as const;
    const fields = { ...more.fields, 'ClusterConfiguration podSubnetCIDR': other };
    expect(changesOf({}, { ...more, fields })[0]).toMatchObject({ property: 'podSubnetCIDR', effect: 'refused' });
  });

  it('does not report the fields of a byte-identical object', () => {
    const fields = {
      ...RUNNING.fields,
      'NodeGroup/worker spec.cri.type': { value: 'Containerd', change: 'disrupts nodes' },
    } as const;
    const tracked = { ...RUNNING.tracked, NodeGroup: ['spec.kubelet', 'spec.cri'] };
    expect(changesOf({}, { fields, tracked })).toEqual([]);
    expect(changesOf({}, { fields, tracked, objects: { 'NodeGroup/worker': '000000000000' } })).toEqual([
      { subject: 'NodeGroup', property: 'cri.type', effect: 'not compared', delivery: 'manifest' },
      { subject: 'NodeGroup worker', effect: 'in place', delivery: 'manifest' },
    ]);
  });

  it('reports once that the stacks were not tracked', () => {
    const objects = {
      ...RUNNING.objects,
      'stack/prod-master-0': '000000000000',
      'stack/prod-master-1': '000000000000',
    };
    expect(changesOf({}, { objects, tracked: { stack: ['*'] } })).toEqual([
      { subject: 'stacks of Terraform', effect: 'not compared', delivery: 'stack' },
    ]);
  });
});

it('a library that tracks fewer fields does not report them as removed', () => {
  expect(changesOf({}, { fields: {}, tracked: { ClusterConfiguration: [] } })).toEqual([]);
  expect(changesOf({}, { fields: {} })).toEqual([expect.objectContaining({ effect: 'refused' })]);
});

it('fields of third-party strategies are always compared', () => {
  const fields = { ...RUNNING.fields, 'rack rows': { value: 3, change: 'refused' } } as const;
  expect(changesOf({}, { fields })).toEqual([expect.objectContaining({ subject: 'rack', effect: 'refused' })]);
  expect(changesOf({ fields }, {})).toEqual([expect.objectContaining({ subject: 'rack', effect: 'refused' })]);
});

it('a machine config that differs lists its files, unless the lock has no digests of them', () => {
  const machine = (digest: string, haproxy?: string): Partial<ClusterRecord> => ({
    objects: { 'machine/m0': digest },
    ...(haproxy === undefined ? {} : { machines: { '/etc/haproxy.cfg': haproxy, '/etc/ca.key': '00000000' } }),
  });
  const now = machine('222222222222', '22222222');
  expect(changesOf(machine('111111111111', '11111111'), now)).toMatchObject([{ note: '/etc/haproxy.cfg' }]);
  expect(changesOf(machine('111111111111'), now)).toMatchObject([
    { note: 'the lock is too old to say which files differ' },
  ]);
});
