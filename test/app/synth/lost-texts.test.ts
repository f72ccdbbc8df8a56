import { ApiObject, Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { ModuleConfig, YandexInstanceClass } from 'kvorum/deckhouse';

import { refusals } from '../../support/errors';

// What no file can hold, and what is lost on its way there, is refused wherever a text can be given.

/** As a program gets it that reads the values from a file. */
const json = (text: string): Record<string, never> => JSON.parse(text) as Record<string, never>;

function faultsOf(make: (chart: Chart) => unknown): string[] {
  return refusals(() => {
    const app = ClusterApp.forTesting();
    make(new Chart(app, 'chart'));
    app.synthYaml();
  });
}

const configMap = (fields: Record<string, unknown>) => (chart: Chart) =>
  new ApiObject(chart, 'x', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'x' },
    ...fields,
  });

it.each<[string, (chart: Chart) => unknown, string]>([
  ['in a text', configMap({ data: { a: 'x\ud800' } }), 'KV1501 data.a'],
  ['in a key', configMap({ data: { 'x\ud800': 'a' } }), 'KV1501 data.x\ud800'],
  [
    'in settings',
    (chart) =>
      new ModuleConfig(chart, 'x', { metadata: { name: 'x' }, spec: { version: 1, settings: { a: ['\udc00'] } } }),
    'KV1206 spec.settings.a[0]',
  ],
  [
    'in an annotation',
    (chart) =>
      new ModuleConfig(chart, 'x', { metadata: { name: 'x', annotations: { a: '\udc00' } }, spec: { enabled: true } }),
    'KV1206 metadata.annotations.a',
  ],
])('half of a surrogate pair %s', (_, make, fault) => {
  expect(faultsOf(make)).toEqual([fault]);
});

it.each<[string, (chart: Chart) => unknown, string]>([
  ['an object that the library does not know', configMap({ data: json('{"__proto__":"x","a":"b"}') }), 'KV1501 data'],
  [
    'settings',
    (chart) =>
      new ModuleConfig(chart, 'x', {
        metadata: { name: 'x' },
        spec: { version: 1, settings: json('{"a":{"__proto__":{"x":1}}}') },
      }),
    'KV1206 spec.settings.a key',
  ],
  [
    'labels of machines',
    (chart) =>
      new YandexInstanceClass(chart, 'x', {
        metadata: { name: 'x' },
        spec: { cores: 2, memory: 4096, additionalLabels: json('{"__proto__":"x"}') },
      }),
    'KV1206 spec.additionalLabels key',
  ],
])('the key __proto__ in %s is not dropped silently', (_, make, fault) => {
  expect(faultsOf(make)).toEqual([fault]);
});

test('complete surrogate pairs are written', () => {
  expect(faultsOf(configMap({ data: { a: '😀', __proto: 'ü' } }))).toEqual([]);
});
