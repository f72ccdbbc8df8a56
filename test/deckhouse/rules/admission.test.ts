import { Group, ModuleConfig } from '../../../lib/deckhouse';
import { outcome } from './outcome';

const places = (lines: readonly string[]) => lines.map((line) => line.split(': ')[0]);

it.each([
  ['1.73', { name: 'd8ms-ops' }, []],
  ['1.74', { name: 'd8ms-ops' }, ['KV3392 metadata.name']],
  ['1.76', { name: 'd8a-ops' }, []],
  ['1.77', { name: 'd8a-ops' }, ['KV3392 metadata.name']],
  ['1.77', { name: 'd8-ops' }, []],
  ['1.66', { name: 'ops', labels: { heritage: 'deckhouse' } }, ['KV3393 metadata.labels.heritage']],
  ['1.77', { name: 'ops', labels: { heritage: 'Helm' } }, []],
  ['1.77', { name: 'ops', finalizers: ['example.org/keep'] }, ['KV3394 metadata.finalizers']],
])('reserved metadata in %s: %j', (release, metadata, expected) => {
  const spec = { name: 'ops', members: [] };
  expect(places(outcome('KV339', (chart) => new Group(chart, 'a', { metadata, spec }), release))).toEqual(expected);
});

it.each([
  ['Auto', '22:00', '03:00', ['KV3437 spec.settings.update.windows[0]']],
  ['Auto', '8:00', '08:00', ['KV3437 spec.settings.update.windows[0]']],
  ['Auto', '9:00', '10:00', []],
  ['Manual', '9:00', '10:00', ['KV3438 spec.settings.update.windows']],
  [undefined, '9:00', '10:00', []],
])('updates in the mode %s from %s to %s', (mode, from, to, expected) => {
  const spec = { version: 1, settings: { update: { mode, windows: [{ from, to }] } } };
  const found = outcome('KV343', (chart) => new ModuleConfig(chart, 'a', { metadata: { name: 'deckhouse' }, spec }));
  expect(places(found)).toEqual(expected);
});
