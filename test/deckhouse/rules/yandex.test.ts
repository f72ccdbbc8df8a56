import { SecretValue } from '../../../lib/core';
import {
  ClusterConfiguration,
  ModuleConfig,
  YandexClusterConfiguration,
  YandexInstanceClass,
} from '../../../lib/deckhouse';
import { PEM, PUBLIC_KEY } from '../keys';
import type { Program } from './outcome';
import { outcome } from './outcome';

const MACHINE = { cores: 4, memory: 8192, imageID: 'fd8', diskSizeGB: 50 };

/** A provider configuration with some fields changed, and some of the masters' machine. */
const yandex =
  (fields: object, machine: object = {}, masters: object = {}): Program =>
  (chart) =>
    new YandexClusterConfiguration(chart, 'yandex', {
      layout: 'Standard',
      provider: { cloudID: 'c', folderID: 'f', serviceAccountJSON: SecretValue.fromFile('sa.json') },
      masterNodeGroup: { replicas: 3, instanceClass: { ...MACHINE, ...machine }, ...masters },
      nodeNetworkCIDR: '10.1.0.0/16',
      sshPublicKey: PUBLIC_KEY,
      ...fields,
    } as never);

const group = (fields: object): Program =>
  yandex({ nodeGroups: [{ name: 'front', replicas: 2, instanceClass: MACHINE, ...fields }] });
const instanceClass =
  (fields: object): Program =>
  (chart) =>
    new YandexInstanceClass(chart, 'class', { metadata: { name: 'a' }, spec: { cores: 2, memory: 4096, ...fields } });
const cluster =
  (cloud: object, clusterType = 'Cloud'): Program =>
  (chart) =>
    new ClusterConfiguration(chart, 'cluster', {
      clusterType,
      cloud: { provider: 'Yandex', ...cloud },
      podSubnetCIDR: '10.111.0.0/16',
      serviceSubnetCIDR: '10.222.0.0/16',
      kubernetesVersion: 'Automatic',
    } as never);
const minimal =
  (program: Program): Program =>
  (chart) => {
    program(chart);
    new ModuleConfig(chart, 'deckhouse', {
      metadata: { name: 'deckhouse' },
      spec: { version: 1, settings: { bundle: 'Minimal' } },
    });
  };

const AUTO = (n: number) => ({ externalIPAddresses: Array.from({ length: n }, () => 'Auto') });
const AT = 'masterNodeGroup.instanceClass';

/** Most programs here name no zones, of which KV3632 speaks. */
const others = (program: Program, release?: string): readonly string[] =>
  outcome('KV36', program, release).filter((text) => !text.startsWith('KV3632'));

describe('Yandex Cloud rules', () => {
  it.each<[string, Program, string]>([
    [
      'KV3601',
      yandex({}, AUTO(2)),
      `KV3601 ${AT}.externalIPAddresses: the number of addresses for the masters does not match the 3 machines (2 addresses)`,
    ],
    [
      'KV3601 of a further group',
      group({ instanceClass: { ...MACHINE, ...AUTO(1) } }),
      'KV3601 nodeGroups[0].instanceClass.externalIPAddresses: the number of addresses for the group front does not match the 2 machines (1 addresses)',
    ],
    [
      'KV3602',
      yandex({}, AUTO(4)),
      `KV3602 ${AT}.externalIPAddresses: the number of addresses for the masters does not match the 3 machines (4 addresses)`,
    ],
    [
      'KV3603',
      yandex({}, { externalIPAddresses: ['1.2.3.4', 'Auto', '1.2.3.4'] }),
      `KV3603 ${AT}.externalIPAddresses[2]: the external address 1.2.3.4 is listed twice (1.2.3.4)`,
    ],
    [
      'KV3604',
      yandex({}, { diskType: 'network-ssd-io-m3', diskSizeGB: 93 }),
      `KV3604 ${AT}.etcdDiskSizeGb: the size is not a multiple of 93 GB, which this disk type requires (10 GB, the default)`,
    ],
    [
      'KV3604 of a further group',
      group({ instanceClass: { ...MACHINE, diskType: 'network-ssd-nonreplicated' } }),
      'KV3604 nodeGroups[0].instanceClass.diskSizeGB: the size is not a multiple of 93 GB, which this disk type requires (50 GB)',
    ],
    [
      'KV3605',
      instanceClass({ diskType: 'network-ssd-nonreplicated' }),
      'KV3605 spec.diskSizeGB: the size is not a multiple of 93 GB, which this disk type requires (50 GB, the default)',
    ],
    [
      'KV3606 for cores',
      yandex({}, { cores: 2 }),
      `KV3606 ${AT}.cores: the master is too small: cores is 2, but dhctl requires 4 (2 cores)`,
    ],
    [
      'KV3606 for memory',
      yandex({}, { memory: 4096 }),
      `KV3606 ${AT}.memory: the master is too small: memory is 4096, but dhctl requires 7680 (4096 MB)`,
    ],
    [
      'KV3606 for the disk',
      yandex({}, { diskSizeGB: 40 }),
      `KV3606 ${AT}.diskSizeGB: the master is too small: diskSizeGB is 40, but dhctl requires 50 (40 GB)`,
    ],
    [
      'KV3606 for Minimal before 1.77',
      minimal(yandex({}, { cores: 2 })),
      `KV3606 ${AT}.cores: the master is too small: cores is 2, but dhctl requires 4 (2 cores)`,
    ],
    [
      'KV3607',
      yandex({}, { memory: 8000 }),
      `KV3607 ${AT}.memory: memory is not a whole number of gigabytes (8000 MB)`,
    ],
    [
      'KV3608',
      instanceClass({ memory: 5000 }),
      'KV3608 spec.memory: memory is not a whole number of gigabytes (5000 MB)',
    ],
    [
      'KV3621',
      yandex({}, { externalSubnetIDs: ['a', 'b'] }),
      `KV3621 ${AT}.externalSubnetIDs: the number of subnets does not match the 3 zones in use (2 subnets)`,
    ],
    [
      'KV3622',
      yandex({ zones: ['ru-central1-a'] }, {}, { replicas: 1, zones: ['ru-central1-b'] }),
      'KV3622 masterNodeGroup.zones: the group uses zones that the cluster does not have: ru-central1-b (ru-central1-b)',
    ],
    [
      'KV3623',
      yandex({ zones: ['ru-central1-a', 'ru-central1-b'] }),
      'KV3623 masterNodeGroup.zones: 3 masters go to 2 of 3 zones (ru-central1-a, ru-central1-b)',
    ],
    [
      'KV3624 without the block',
      yandex({ layout: 'WithNATInstance' }),
      'KV3624 withNATInstance: the layout needs withNATInstance',
    ],
    [
      'KV3630',
      yandex({ layout: 'WithNATInstance', withNATInstance: {} }),
      'KV3630 withNATInstance: the NAT instance has no internal subnet',
    ],
    [
      'KV3625',
      yandex({ withNATInstance: { internalSubnetID: 'a' } }),
      'KV3625 withNATInstance: withNATInstance is set, but the layout Standard has no NAT instance (layout Standard)',
    ],
    [
      'KV3626 for host bits',
      yandex({ nodeNetworkCIDR: '10.1.0.1/16' }),
      'KV3626 nodeNetworkCIDR: the network has host bits (10.1.0.1/16)',
    ],
    [
      'KV3626 for a small network',
      yandex({ nodeNetworkCIDR: '10.1.0.0/27' }),
      'KV3626 nodeNetworkCIDR: the subnet of each zone, a quarter of the network, would be a /29 (10.1.0.0/27)',
    ],
    ['KV3627', yandex({ sshPublicKey: 'ssh-ed25519 AAAA' }), 'KV3627 sshPublicKey: the value is not a public key'],
    ['KV3627 for a private key', yandex({ sshPublicKey: PEM }), 'KV3627 sshPublicKey: the value is the private key'],
    [
      'KV3627 for another type in the key',
      yandex({ sshPublicKey: PUBLIC_KEY.replace('ssh-ed25519', 'ssh-rsa') }),
      'KV3627 sshPublicKey: the value is not a public key',
    ],
    [
      'KV3628',
      yandex({ provider: { cloudID: 'c', folderID: 'f', serviceAccountJSON: '{}' } }),
      'KV3628 provider.serviceAccountJSON: the service account key is written in plain text',
    ],
    ['KV3629 without a prefix', cluster({}), 'KV3629 cloud.prefix: Yandex Cloud needs a prefix'],
    [
      'KV3629 for a digit',
      cluster({ prefix: '1prod' }),
      'KV3629 cloud.prefix: Yandex Cloud rejects names that start like this (1prod)',
    ],
    [
      'KV3629 for a long prefix',
      cluster({ prefix: 'a'.repeat(46) }),
      'KV3629 cloud.prefix: names of disks would be too long (46 characters)',
    ],
  ])('%s fires', (_what, program, expected) => {
    expect(others(program)).toEqual([expected]);
  });

  it.each<[string, Program, string?]>([
    ['an ordinary configuration', yandex({ zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'] })],
    ['addresses for all masters', yandex({}, AUTO(3))],
    ['an empty list of addresses', yandex({}, AUTO(0))],
    ['Auto several times and different addresses', yandex({}, { externalIPAddresses: ['1.2.3.4', 'Auto', '1.2.3.5'] })],
    ['disks in steps', yandex({}, { diskType: 'network-ssd-io-m3', diskSizeGB: 186, etcdDiskSizeGb: 93 })],
    ['any size of another type of disk', yandex({}, { diskType: 'network-ssd', diskSizeGB: 51, etcdDiskSizeGb: 11 })],
    ['a class with its disk in steps', instanceClass({ diskType: 'network-ssd-io-m3', diskSizeGB: 93 })],
    ['a class of any size', instanceClass({ diskSizeGB: 51 })],
    ['the smallest master', yandex({}, { cores: 4, memory: 8192, diskSizeGB: 50 })],
    ['the default disk', yandex({}, { diskSizeGB: undefined })],
    ['a small master of the bundle Minimal from 1.77', minimal(yandex({}, { cores: 2, memory: 4096 })), '1.77'],
    [
      'a subnet for each zone',
      yandex({ zones: ['ru-central1-b', 'ru-central1-a', 'ru-central1-d'] }, { externalSubnetIDs: ['a', 'b', 'd'] }),
    ],
    ['one subnet for one machine', yandex({}, { externalSubnetIDs: ['a'] }, { replicas: 1 })],
    [
      'zones of the cluster',
      yandex(
        { zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'] },
        {},
        { replicas: 1, zones: ['ru-central1-b'] },
      ),
    ],
    ['five masters in all three zones', yandex({}, {}, { replicas: 5 })],
    ['one master in one zone', yandex({ zones: ['ru-central1-a'] }, {}, { replicas: 1 })],
    [
      'a NAT machine with a network',
      yandex({ layout: 'WithNATInstance', withNATInstance: { internalSubnetCIDR: '10.2.0.0/24' } }),
    ],
    ['a NAT machine in a subnet', yandex({ layout: 'WithNATInstance', withNATInstance: { internalSubnetID: 'a' } })],
    ['the smallest network', yandex({ nodeNetworkCIDR: '10.1.0.0/26' })],
    [
      'a tiny network that is not divided',
      yandex({ nodeNetworkCIDR: '10.1.0.0/28', existingZoneToSubnetIDMap: { 'ru-central1-a': 'a' } }),
    ],
    ['a key without a comment', yandex({ sshPublicKey: PUBLIC_KEY.replace(/ me@host$/, '') })],
    ['a prefix of 45 characters', cluster({ prefix: 'a'.repeat(45) })],
    ['a digit in front in another cloud', cluster({ provider: 'AWS', prefix: '1prod' })],
    ['a long prefix in another cloud before 1.77', cluster({ provider: 'AWS', prefix: 'a'.repeat(46) })],
    ['a cloud of a static cluster', cluster({}, 'Static')],
  ])('%s passes', (_what, program, release = '1.76') => {
    expect(others(program, release)).toEqual([]);
  });

  it('a long prefix is rejected for all clouds from 1.77', () => {
    const program = cluster({ provider: 'AWS', prefix: 'a'.repeat(46) });
    expect(outcome('KV36', program, '1.77')).toEqual([
      'KV3629 cloud.prefix: names of disks would be too long (46 characters)',
    ]);
  });

  it('from 1.77, three zones no longer cover all zones', () => {
    const program = yandex({ zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'] }, {}, { replicas: 5 });
    expect(others(program, '1.77')).toEqual([
      'KV3623 masterNodeGroup.zones: 5 masters go to 3 of 4 zones (ru-central1-a, ru-central1-b, ru-central1-d)',
    ]);
  });
});

describe('ru-central1-b, which accepts no new machines', () => {
  const [a, b, d, e] = ['ru-central1-a', 'ru-central1-b', 'ru-central1-d', 'ru-central1-e'];

  it.each<[string, Program, string?]>([
    ['no zones are named', yandex({})],
    ['the cluster names it', yandex({ zones: [a, b, d] })],
    ['the masters name it', yandex({}, {}, { zones: [b] })],
    ['a group names it', yandex({ nodeGroups: [{ name: 'front', replicas: 1, zones: [b], instanceClass: MACHINE }] })],
    ['it has a subnet', yandex({ existingZoneToSubnetIDMap: { [a]: 'a', [b]: 'b', [d]: 'd' } })],
  ])('is reported when %s', (_what, program) => {
    const said = outcome('KV3632', program);
    expect(said).toEqual([
      expect.stringMatching(
        /^KV3632 zones: the cluster has machines in ru-central1-b, which accepts no new machines \(/,
      ),
    ]);
  });

  it.each<[string, Program, string?]>([
    ['others are named', yandex({ zones: [a, d] })],
    ['others are named, one of them new', yandex({ zones: [a, d, e] }), '1.77'],
    ['the only machine is elsewhere', yandex({}, {}, { replicas: 1 })],
    ['the masters are elsewhere', yandex({}, {}, { zones: [a, d] })],
    ['only others have subnets', yandex({ existingZoneToSubnetIDMap: { [a]: 'a', [d]: 'd' } })],
  ])('is not reported when %s', (_what, program, release = '1.76') => {
    expect(outcome('KV3632', program, release)).toEqual([]);
  });

  it('is not suggested as a zone for masters', () => {
    expect(outcome('KV3623', yandex({ zones: [a, d] }))).toEqual([
      'KV3623 masterNodeGroup.zones: 2 of 3 masters are in one zone, and Deckhouse 1.76 has no third zone that takes machines (ru-central1-a, ru-central1-d)',
    ]);
    expect(outcome('KV3623', yandex({ zones: [a, d] }), '1.77')).toEqual([
      'KV3623 masterNodeGroup.zones: 3 masters go to 2 of 3 zones (ru-central1-a, ru-central1-d)',
    ]);
  });

  it('ru-central1-f is accepted as an explicit zone from 1.78', () => {
    const named = yandex({ zones: [a, d, 'ru-central1-f'] });
    expect(outcome('KV', named, '1.77')).toEqual([expect.stringContaining('KV1207 zones[2]')]);
    expect(outcome('KV36', named, '1.78')).toEqual([]);
  });
});
