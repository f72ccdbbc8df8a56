import { NodeGroup, YandexInstanceClass } from '../../../lib/deckhouse';
import { MACHINE, yandexDocument } from '../documents';
import type { Program } from './outcome';
import { outcome } from './outcome';

const ZONES = ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'];
const PLATFORM = 'masterNodeGroup.instanceClass.platform';
const QUOTA = 'KV3635 spec.platformID';
const T4 = { platformID: 'standard-v3-t4', gpus: 1, memory: 16384 };

const masters =
  (more: object, zones = ZONES): Program =>
  (chart) =>
    yandexDocument(chart, {
      zones,
      masterNodeGroup: { replicas: zones.length, instanceClass: { ...MACHINE, ...more } },
    });
const group =
  (more: object, zones: any): Program =>
  (chart) => {
    new YandexInstanceClass(chart, 'class', { metadata: { name: 'small' }, spec: { cores: 4, memory: 8192, ...more } });
    const cloudInstances = {
      classReference: { kind: 'YandexInstanceClass', name: 'small' },
      minPerZone: 1,
      maxPerZone: 1,
      zones,
    } as const;
    new NodeGroup(chart, 'group', { metadata: { name: 'web' }, spec: { nodeType: 'CloudEphemeral', cloudInstances } });
  };

it.each<[string, Program, string[]]>([
  ['usual masters', masters({}), []],
  [
    'masters on a platform that a zone lacks',
    masters({ platform: 'standard-v1' }),
    ['KV3610 masterNodeGroup.instanceClass.platform'],
  ],
  ['that platform in another zone', masters({ platform: 'standard-v1' }, ['ru-central1-a']), []],
  ['masters with five cores', masters({ cores: 5 }), ['KV3610 masterNodeGroup.instanceClass.cores']],
  ['a platform that the library does not know', masters({ platform: 'standard-v9', cores: 5 }), [`KV3634 ${PLATFORM}`]],
  ['highfreq-v3 in zone e', masters({ platform: 'highfreq-v3' }), [`KV3610 ${PLATFORM}`, `KV3635 ${PLATFORM}`]],
  ['highfreq-v3 in zone d', masters({ platform: 'highfreq-v3' }, ['ru-central1-d']), [`KV3635 ${PLATFORM}`]],
  ['standard-v1 in zone e', masters({ platform: 'standard-v1' }, ['ru-central1-e']), [`KV3610 ${PLATFORM}`]],
  ['a GPU on the default platform', group({ gpus: 1 }, ZONES), ['KV3610 spec.gpus']],
  ['a GPU that zone d has', group(T4, ['ru-central1-d']), [QUOTA]],
  ['that GPU in zone e', group(T4, ZONES), ['KV3610 spec.platformID', QUOTA]],
  ['a GPU platform without a GPU', group({ ...T4, gpus: 0 }, ['ru-central1-d']), ['KV3610 spec.gpus', QUOTA]],
  ['a GPU with too little memory', group({ ...T4, memory: 8192 }, ['ru-central1-d']), ['KV3610 spec.memory', QUOTA]],
  [
    'a preemptible highfreq-v3',
    group({ platformID: 'highfreq-v3', preemptible: true }, ['ru-central1-d']),
    ['KV3610 spec.preemptible', QUOTA],
  ],
  [
    'a GPU class that no group uses',
    (chart) => new YandexInstanceClass(chart, 'class', { metadata: { name: 'gpu' }, spec: { cores: 4, ...T4 } }),
    [],
  ],
  ['a usual group', group({}, ZONES), []],
  ['a group on a platform that a zone lacks', group({ platformID: 'standard-v1' }, ZONES), ['KV3610 spec.platformID']],
  ['a group with odd memory', group({ memory: 6144 }, ZONES), ['KV3610 spec.memory']],
  ['a group in the full zone', group({}, ['ru-central1-b']), ['KV3633 spec.cloudInstances.zones']],
])('%s', (_name, program, expected) => {
  expect(outcome('KV36', program, '1.77').map((line) => line.split(': ')[0])).toEqual(expected);
});

it('1.78 requires the migration, and 1.77 does not', () => {
  expect(['1.77', '1.78'].map((release) => outcome('KV3736', masters({}), release).length)).toEqual([0, 1]);
});
