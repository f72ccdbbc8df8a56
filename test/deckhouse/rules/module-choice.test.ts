import { Findings } from '../../../lib/core';
import type { ModuleConfigSpec } from '../../../lib/deckhouse';
import { ModuleConfig } from '../../../lib/deckhouse';
import { MODULE_NAMES } from '../../../lib/deckhouse/modules/module-names';
import { findingsOf } from '../../support/findings';
import { chartFor } from '../objects';
import type { Program } from './outcome';
import { outcome } from './outcome';

const ALLOWED = { 'modules.deckhouse.io/allow-disabling': 'true' };
const FORMER = { 'modules.deckhouse.io/allow-disable': 'true' };
const moduleConfig =
  (name: string, spec: ModuleConfigSpec, annotations?: Readonly<Record<string, string>>): Program =>
  (chart) =>
    new ModuleConfig(chart, name, { metadata: { name, ...(annotations && { annotations }) }, spec });
const both =
  (...programs: readonly Program[]): Program =>
  (chart) =>
    programs.forEach((program) => program(chart));
const codes = (program: Program): readonly string[] =>
  outcome('KV34', program).map((text) => text.slice(0, text.indexOf(':')));

describe('disabling a module', () => {
  it.each([
    ['1.76', FORMER, ['KV3415', 'KV3436']],
    ['1.76', { ...FORMER, ...ALLOWED }, ['KV3415']],
    ['1.66', FORMER, ['KV3415']],
    ['1.66', ALLOWED, ['KV3415', 'KV3436']],
  ])('in %s, with %j, gives the warnings %j', (release, annotations, expected) => {
    const found = outcome('KV34', moduleConfig('node-manager', { enabled: false }, annotations), release);
    expect(found.map((text) => text.slice(0, 6)).sort()).toEqual(expected);
  });

  it.each<[string, Program, readonly string[]]>([
    ['node-manager is refused', moduleConfig('node-manager', { enabled: false }), ['KV3414 spec.enabled']],
    [
      'node-manager with another value of the annotation is refused',
      moduleConfig('node-manager', { enabled: false }, { 'modules.deckhouse.io/allow-disabling': 'false' }),
      ['KV3414 spec.enabled'],
    ],
    [
      'node-manager as the platform wants it confirmed is an error that can be acknowledged',
      moduleConfig('node-manager', { enabled: false }, ALLOWED),
      ['KV3415 spec.enabled'],
    ],
    [
      'control-plane-manager is a warning',
      moduleConfig('control-plane-manager', { enabled: false }),
      ['KV3416 spec.enabled'],
    ],
    ['another module is fine', moduleConfig('dashboard', { enabled: false }), []],
    [
      'nothing is fine',
      both(moduleConfig('node-manager', { enabled: true }), moduleConfig('control-plane-manager', {})),
      [],
    ],
  ])('%s', (_, program, expected) => {
    expect(codes(program)).toEqual(expected);
  });

  it('the loss of nodes can be acknowledged once the confirmation for Deckhouse is set', () => {
    const chart = chartFor();
    moduleConfig('node-manager', { enabled: false }, ALLOWED)(chart);
    Findings.of(chart).acknowledge('KV3415', 'the cluster has no cloud');
    expect(findingsOf(chart.node.root)).toEqual([]);
  });
});

describe('a module name', () => {
  it.each([
    ['node-manger', 'node-manager'],
    ['controlplane-manager', 'control-plane-manager'],
    ['user-auth', 'user-authn'],
    ['cert-manager', undefined],
    ['our-own-module', undefined],
    ['csi-s4', undefined],
  ])('%s means %s', (name, meant) => {
    const expected = meant === undefined ? [] : [`KV3417 metadata.name: no known module is named ${name} (${name})`];
    expect(outcome('KV3417', moduleConfig(name, { enabled: true }))).toEqual(expected);
  });

  it('is not guessed for a module with its own source', () => {
    expect(codes(moduleConfig('consol', { enabled: true, source: 'ours' }))).toEqual([]);
  });

  it('is listed only once', () => {
    expect(MODULE_NAMES).toEqual([...new Set(MODULE_NAMES)].sort());
  });
});

describe('the CNI', () => {
  const on = { enabled: true };

  it('must be the only one enabled', () => {
    expect(outcome('KV3426', both(moduleConfig('cni-cilium', on), moduleConfig('cni-flannel', on)))).toEqual([
      'KV3426 spec.enabled: two CNIs are enabled: cni-cilium and cni-flannel (cni-flannel)',
    ]);
  });

  it.each<[string, Program]>([
    ['one alone', moduleConfig('cni-cilium', on)],
    ['another that is off', both(moduleConfig('cni-cilium', on), moduleConfig('cni-flannel', { enabled: false }))],
    [
      'settings of another',
      both(
        moduleConfig('cni-cilium', on),
        moduleConfig('cni-flannel', { version: 1, settings: { podNetworkMode: 'VXLAN' } }),
      ),
    ],
  ])('is fine as %s', (_, program) => {
    expect(outcome('KV3426', program)).toEqual([]);
  });
});
