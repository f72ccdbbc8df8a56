import { ApiObject } from 'cdk8s';
import { MasterNodeGroup, StaticNodeGroup } from 'kvorum/deckhouse';
import type { NodeTaint } from 'kvorum/deckhouse';

import { outcome } from '../outcome';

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

test('no role tolerates the master taint', () => {
  expect(outcome('KV3340', (chart) => new MasterNodeGroup(chart, 'master', { labels: labelsOf('system') }))).toEqual([
    expect.stringContaining('(node-role.kubernetes.io/control-plane)'),
  ]);
});

describe('a label with the name of a module', () => {
  const said = (module: string, taint: string, kind?: string, spec?: object): readonly string[] =>
    outcome('KV3340', (chart) => {
      new StaticNodeGroup(chart, 'group', { labels: labelsOf(module), taints: [dedicated(taint)] });
      if (kind !== undefined)
        new ApiObject(chart, 'other', { apiVersion: 'deckhouse.io/v1alpha1', kind, metadata: { name: module }, spec });
    });

  test.each([
    ['prometheus', 'frontend', 1],
    ['prometheus', 'prometheus', 0],
    ['prometheus', 'monitoring', 0],
    ['cert-manager', 'monitoring', 1],
    ['cert-manager', 'system', 0],
    ['ingress-nginx', 'system', 1],
    ['database', 'frontend', 0],
  ])('%s, with the taint %s: %d', (module, taint, count) => {
    expect(said(module, taint)).toEqual(
      Array(count).fill(expect.stringContaining(`the module ${module} can run on no node`)),
    );
  });

  test.each([
    ['prometheus', 'ModuleConfig', { enabled: false }, 0],
    ['prometheus', 'ModuleConfig', { settings: { tolerations: [{ operator: 'Exists' }] } }, 0],
    ['prometheus', 'ModuleConfig', { settings: { nodeSelector: { disk: 'ssd' } } }, 0],
    ['prometheus', 'ModuleConfig', { settings: { tolerations: [] } }, 1],
    ['ingress-nginx', 'IngressNginxController', { tolerations: [{ operator: 'Exists' }] }, 0],
    ['ingress-nginx', 'IngressNginxController', { inlet: 'HostPort' }, 1],
  ])('%s, with a %s of %j: %d', (module, kind, spec, count) => {
    expect(said(module, 'other', kind, spec)).toHaveLength(count);
  });
});
