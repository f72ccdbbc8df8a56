import { TerraformStack } from 'cdktf';

import { YandexNetwork } from '../../lib/yandex';
import { codesOf, refusals } from '../support/errors';
import { found } from '../support/findings';
import { newStack, written } from './stacks';

const network = (props: object = {}) =>
  new YandexNetwork(newStack(), 'network', { name: 'lab', cidr: '10.10.0.0/16', ...props });

describe('YandexNetwork', () => {
  it('creates a subnet per zone, a gateway and a route to it', () => {
    const stack = newStack();
    new YandexNetwork(stack, 'network', { name: 'lab', cidr: '10.10.0.0/16', labels: { team: 'infra' } });
    const { resource } = written(stack);
    expect(Object.keys(resource!).sort()).toEqual([
      ...['yandex_vpc_gateway', 'yandex_vpc_network', 'yandex_vpc_route_table', 'yandex_vpc_subnet'],
    ]);
    expect(resource!.yandex_vpc_subnet!.lab_ru_central1_b).toEqual({
      name: 'lab-ru-central1-b',
      labels: { team: 'infra' },
      network_id: '${yandex_vpc_network.lab.id}',
      route_table_id: '${yandex_vpc_route_table.lab.id}',
      v4_cidr_blocks: ['10.10.64.0/18'],
      zone: 'ru-central1-b',
    });
    expect(resource!.yandex_vpc_gateway!.lab).toEqual({
      name: 'lab',
      labels: { team: 'infra' },
      shared_egress_gateway: {},
    });
  });

  it('gives each zone its own quarter of the range, whatever the zone order', () => {
    const ranges = (zones?: readonly string[]) =>
      network({ zones }).subnets.map(({ zone, cidr }) => `${zone.slice(-1)} ${cidr.toString()}`);
    expect(ranges()).toEqual(['a 10.10.0.0/18', 'b 10.10.64.0/18', 'd 10.10.128.0/18']);
    expect(ranges(['ru-central1-e', 'ru-central1-a'])).toEqual(['a 10.10.0.0/18', 'e 10.10.192.0/18']);
  });

  it('gives ru-central1-f the quarter of ru-central1-e, and moves no subnet', () => {
    const ranges = (zones: string, more: object = {}) =>
      network({ zones: [...zones].map((zone) => `ru-central1-${zone}`), ...more }).subnets.map(({ cidr }) =>
        cidr.toString(),
      );
    const [a, b, d, last] = ['10.10.0.0/18', '10.10.64.0/18', '10.10.128.0/18', '10.10.192.0/18'];
    expect(ranges('abd')).toEqual([a, b, d]);
    expect(ranges('abdf')).toEqual([a, b, d, last]);
    expect(ranges('adf')).toEqual([a, d, last]);
    // With both, one of them has had the range, and only people know which.
    expect(refusals(() => ranges('adef'))).toEqual(['KV7104 ranges.ru-central1-f']);
    expect(ranges('adef', { ranges: { 'ru-central1-f': b } })).toEqual([a, d, last, b]);
    expect(ranges('adef', { ranges: { 'ru-central1-e': '10.11.0.0/20' } })).toEqual([a, d, '10.11.0.0/20', last]);
  });

  it.each([
    ['that overlap', { 'ru-central1-d': '10.10.32.0/20' }, 'KV7104 ranges.ru-central1-d'],
    ['that are public', { 'ru-central1-a': '8.8.8.0/24' }, 'KV7005 ranges.ru-central1-a'],
    ['with host bits', { 'ru-central1-a': '10.10.0.1/24' }, 'KV7005 ranges.ru-central1-a'],
    ['of no zone', { 'ru-central1-c': '10.10.0.0/24' }, 'KV1206 ranges key'],
  ])('rejects ranges %s', (_, ranges, expected) => {
    expect(refusals(() => network({ ranges }))).toEqual([expected]);
  });

  it('reports a zone that accepts no new machines, and no other zone', () => {
    const said = (props: object) => {
      const stack = newStack();
      new YandexNetwork(stack, 'network', { name: 'lab', cidr: '10.10.0.0/16', ...props });
      return found(stack.node.root).map((text) => text.replace(stack.node.path, 'STACK'));
    };
    expect(said({})).toEqual(['KV7115 STACK/network zones']);
    expect(said({ zones: ['ru-central1-a', 'ru-central1-d'] })).toEqual([]);
  });

  it('works without a gateway', () => {
    const stack = newStack();
    new YandexNetwork(stack, 'network', { name: 'lab', cidr: '10.10.0.0/16', natGateway: false });
    expect(Object.keys(written(stack).resource!).sort()).toEqual(['yandex_vpc_network', 'yandex_vpc_subnet']);
  });

  it.each(['10.10.0.1/16', '8.8.0.0/16', '10.0.0.0/8', '10.0.0.0/27', 'lab'])('rejects the range %s', (cidr) => {
    expect(refusals(() => network({ cidr }))).toEqual(['KV7005 cidr']);
  });

  it('rejects a second network with the same name in a stack, and leaves nothing behind', () => {
    const stack = newStack();
    const make = (id: string, name: string) => new YandexNetwork(stack, id, { name, cidr: '10.10.0.0/16' });
    make('one', 'lab');
    expect(codesOf(() => make('two', 'lab'))).toEqual(['KV7101']);
    expect(make('two', 'other').subnets).toHaveLength(3);
  });

  it('the same name in another stack is another network', () => {
    const stack = newStack();
    new YandexNetwork(stack, 'network', { name: 'lab', cidr: '10.10.0.0/16' });
    const other = new TerraformStack(stack.node.root, 'other');
    expect(codesOf(() => new YandexNetwork(other, 'network', { name: 'lab', cidr: '10.10.0.0/16' }))).toEqual([]);
  });
});

describe('the addresses of a subnet', () => {
  const subnet = network().subnet('ru-central1-b');

  it('are counted from its beginning', () => {
    expect([3, 10, 300].map((number) => subnet.address(number))).toEqual(['10.10.64.3', '10.10.64.10', '10.10.65.44']);
  });

  it.each([0, 1, 2, 16383, 1.5, -1, Number.NaN])('%s is not a usable machine address', (number) => {
    expect(codesOf(() => subnet.address(number))).toEqual(['KV7102']);
  });

  it('require a zone that the network has', () => {
    expect(codesOf(() => network().subnet('ru-central1-e'))).toEqual(['KV7103']);
  });
});

describe('an existing network', () => {
  const a = { zone: 'ru-central1-a', id: 'e9b1', cidr: '10.0.1.0/24' } as const;
  const b = { zone: 'ru-central1-b', id: 'e2l1', cidr: '10.0.2.0/24' } as const;

  it('is used by its ids', () => {
    const found = YandexNetwork.fromIds({ networkId: 'enp1', subnets: [b, a] });
    expect(found.subnets.map(({ id }) => id)).toEqual(['e9b1', 'e2l1']);
    expect(found.subnet('ru-central1-b').address(10)).toBe('10.0.2.10');
  });

  it('has one subnet per zone, without overlaps', () => {
    const refused = (...subnets: readonly (typeof a | typeof b | { cidr: string })[]) =>
      refusals(() => YandexNetwork.fromIds({ networkId: 'enp1', subnets: subnets as never }));
    expect(refused(a, { ...b, zone: a.zone } as never)).toEqual(['KV7103 subnets[1].zone']);
    expect(refused(a, { ...b, cidr: '10.0.0.0/16' })).toEqual(['KV7104 subnets[1].cidr']);
    expect(refused(a, { ...b, cidr: '10.0.0.1/16' })).toEqual(['KV7005 subnets[1].cidr']);
    expect(refused()).toEqual(['KV1205 subnets']);
  });
});
