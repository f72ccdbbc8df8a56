import { MasterNodeGroup, StaticNodeGroup } from 'kvorum/deckhouse';
import type { NodeTaint } from 'kvorum/deckhouse';

import { outcome } from './outcome';

const labelsOf = (role: string): Record<string, string> => ({ [`node-role.deckhouse.io/${role}`]: '' });
const dedicated = (value: string): NodeTaint => ({ key: 'dedicated.deckhouse.io', value, effect: 'NoExecute' });

test.each<readonly [string, readonly NodeTaint[], number]>([
  ['system', [dedicated('frontend')], 1],
  ['system', [dedicated('system')], 0],
  ['frontend', [dedicated('system')], 1],
  ['monitoring', [dedicated('system')], 0],
  ['monitoring', [{ key: 'dedicated', value: 'monitoring', effect: 'NoSchedule' }], 1],
  ['system', [{ ...dedicated('frontend'), effect: 'PreferNoSchedule' }], 0],
  ['system', [dedicated('frontend'), dedicated('system')], 0],
])('the role %s, and a group for each of %j: %d', (role, taints, count) => {
  const found = outcome('KV3340', (chart) =>
    taints.map((taint, i) => new StaticNodeGroup(chart, `group-${i}`, { labels: labelsOf(role), taints: [taint] })),
  );
  expect(found).toEqual(
    Array.from({ length: count }, () => expect.stringContaining(`the role ${role} can run on no node`)),
  );
});

test('no role tolerates the taint of the masters', () => {
  expect(outcome('KV3340', (chart) => new MasterNodeGroup(chart, 'master', { labels: labelsOf('system') }))).toEqual([
    expect.stringContaining('(node-role.kubernetes.io/control-plane)'),
  ]);
});
