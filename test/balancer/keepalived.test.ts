import { BalancerHosts, Keepalived, VirtualAddress, VrrpInstance } from '../../lib/balancer';
import { refusals } from '../support/errors';
import { BAD_KEEPALIVED } from './bad-models';

const HOSTS = ['1', '2', '3'].map((i) => ({ name: `node${i}`, address: `10.150.0.${i}`, interface: 'br0' }));

describe('VirtualAddress', () => {
  it('makes configurations that fit each other', () => {
    const address = new VirtualAddress({
      cluster: 'lab',
      address: '10.150.0.160',
      subnet: '10.150.0.0/24',
      hosts: HOSTS,
    });
    expect(address.keepalived('node1').toString()).toMatchSnapshot();
    const second = address.keepalived('node2').toString();
    expect(second).toContain('    priority 200\n');
    expect(second).toContain(
      '    unicast_src_ip 10.150.0.2\n    unicast_peer {\n        10.150.0.1\n        10.150.0.3\n    }\n',
    );
    expect(address.keepalived('node3').toString()).toContain('    priority 150\n');
    expect(refusals(() => address.keepalived('node4'))).toEqual(['KV1203 host']);
  });

  it('has an id that follows from cluster and address, and is never 51', () => {
    const idOf = (cluster: string, address: string) =>
      new VirtualAddress({ cluster, address, hosts: HOSTS }).virtualRouterId;
    expect(idOf('lab', '10.150.0.160')).toBe(idOf('lab', '10.150.0.160'));
    expect(idOf('lab', '10.150.0.160')).not.toBe(idOf('prod', '10.150.0.160'));
    expect(idOf('lab', '10.150.0.160')).not.toBe(idOf('lab', '10.150.0.161'));
    const ids = new Set(Array.from({ length: 4000 }, (_, i) => idOf(`cluster-${i}`, '10.150.0.160')));
    expect([ids.has(51), ids.has(0), ids.size, Math.min(...ids), Math.max(...ids)]).toEqual([
      false,
      false,
      254,
      1,
      255,
    ]);
    expect(
      new VirtualAddress({ cluster: 'lab', address: '10.150.0.160', hosts: HOSTS, virtualRouterId: 7 }).virtualRouterId,
    ).toBe(7);
  });

  it('takes priorities of your own', () => {
    const hosts = HOSTS.map((host, i) => ({ ...host, priority: 10 + i }));
    const address = new VirtualAddress({ cluster: 'lab', address: '10.150.0.160', hosts });
    expect(address.keepalived('node3').toString()).toContain('    priority 12\n');
  });
});

describe('VrrpInstance', () => {
  const base = {
    ...{ name: 'api', interface: 'eth0', virtualRouterId: 7, priority: 250, unicastSource: '10.0.0.1' },
    ...{ unicastPeers: ['10.0.0.2'], virtualAddresses: ['10.0.0.9'] },
  };
  const textOf = (instance: VrrpInstance): string =>
    new Keepalived({
      global: { routerId: 'node1' },
      scripts: [{ name: 'health', command: ['/usr/bin/true'] }],
      instances: [instance],
    }).toString();

  it('stays where it is, or has weights: never both', () => {
    const staying = textOf(VrrpInstance.nopreempt({ ...base, track: ['health'] }));
    expect(staying).toContain('    nopreempt\n');
    expect(staying).not.toContain('weight');
    const weighted = textOf(
      VrrpInstance.preempt({ ...base, weights: [{ script: 'health', weight: -20 }], preemptDelay: 5 }),
    );
    expect(weighted).not.toContain('nopreempt');
    expect(weighted).toContain('    preempt_delay 5\n');
    expect(weighted).toContain('        health weight -20\n');
    expect(refusals(() => VrrpInstance.nopreempt({ ...base, track: ['health'], weights: [] }))).toEqual([
      'KV1201 weights',
    ]);
  });

  it.each(BAD_KEEPALIVED.map((bad) => [bad.title, bad] as const))('refuses %s', (_, { make, faults }) => {
    expect(refusals(make)).toEqual(faults);
  });
});

describe('BalancerHosts', () => {
  const hosts = [
    { name: 'node3', address: '10.150.0.3/24', interface: 'br0' },
    { name: 'node4', address: '10.150.0.4/24', interface: 'br0' },
  ];

  it('knows the subnet of its hosts', () => {
    expect(BalancerHosts.of(hosts).subnet).toBe('10.150.0.0/24');
  });

  it.each([
    ['no hosts', [], ['KV1205 hosts']],
    ['a host in another subnet', [hosts[0], { ...hosts[1], address: '10.140.0.4/24' }], ['KV6101 hosts[1].address']],
    ['an address without a prefix', [{ ...hosts[0], address: '10.150.0.3' }], ['KV1206 hosts[0].address']],
    ['numbers that are no address', [{ ...hosts[0], address: '10.150.0.300/24' }], ['KV6206 hosts[0].address']],
    ['no interface', [{ name: 'node3', address: '10.150.0.3/24' }], ['KV1202 hosts[0].interface']],
    ['an interface with a space', [{ ...hosts[0], interface: 'br 0' }], ['KV1206 hosts[0].interface']],
  ])('refuses %s', (_, given, faults) => {
    expect(refusals(() => BalancerHosts.of(given as never))).toEqual(faults);
  });
});
