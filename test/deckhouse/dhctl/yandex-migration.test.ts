import type { ObjectSchema } from '../../../lib/core/schema/schema';
import {
  classFieldOf,
  diffMachine,
  fromInstanceClassSpec,
  toInstanceClassSpec,
} from '../../../lib/deckhouse/dhctl/yandex-migration';
import {
  YANDEX_MASTER_INSTANCE_CLASS,
  YANDEX_PERMANENT_INSTANCE_CLASS,
} from '../../../lib/deckhouse/kinds/dhctl/yandex-cluster-instance-class';

const MACHINE = { cores: 4, memory: 8192, imageID: 'old' };

it('every field of a machine moves to its class, except the lists that move to the module', () => {
  const fields = [YANDEX_MASTER_INSTANCE_CLASS, YANDEX_PERMANENT_INSTANCE_CLASS].flatMap((schema) =>
    Object.keys((schema as ObjectSchema).fields),
  );
  expect([...new Set(fields)].filter((field) => classFieldOf(field) === undefined)).toEqual([
    'externalIPAddresses',
    'externalSubnetIDs',
  ]);
});

it.each([
  ['cores', 8],
  ['coreFraction', 50],
  ['memory', 16384],
  ['imageID', 'new'],
  ['platform', 'standard-v3'],
  ['diskType', 'network-ssd-io-m3'],
  ['diskSizeGB', 93],
  ['etcdDiskSizeGb', 20],
  ['networkType', 'SoftwareAccelerated'],
  ['externalSubnetID', 'e9b0example0subnet00'],
])('%s survives both conversions, and a class with another value differs', (field, value) => {
  const changed = { ...MACHINE, [field]: value };
  const difference = [expect.stringMatching(`^${classFieldOf(field)} `)];
  expect(fromInstanceClassSpec(toInstanceClassSpec(changed))).toMatchObject(changed);
  expect(diffMachine(changed, toInstanceClassSpec(changed))).toEqual([]);
  expect(diffMachine(changed, toInstanceClassSpec(MACHINE))).toEqual(difference);
  expect(diffMachine(MACHINE, toInstanceClassSpec(changed))).toEqual(difference);
});

it('an empty subnet in a class is no subnet', () => {
  const spec = { ...toInstanceClassSpec(MACHINE), mainSubnet: '' };
  expect(diffMachine(MACHINE, spec)).toEqual([]);
  expect(fromInstanceClassSpec(spec)).not.toHaveProperty('externalSubnetID');
});
