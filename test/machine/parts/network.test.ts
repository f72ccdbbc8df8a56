import { HostNetwork, MachineOs, NetworkDevice } from 'kvorum/machine';
import type { BondMode, HostNetworkProps, IMachinePart, VlanProps } from 'kvorum/machine';

import { refusals } from '../../support/errors';
import { configWith, fileOf, machineWith, textOf } from '../machines';

const PROPS: HostNetworkProps = {
  mac: '52:54:00:96:00:A1',
  addresses: ['10.150.0.161/24'],
  gateway: '10.150.0.1',
  dns: ['10.150.0.1', '10.150.0.2'],
  searchDomains: ['lab.example.org'],
  mtu: 1450,
};
const FCOS = MachineOs.fedoraCoreOs({ ignition: '2.20.0' });
const NETWORKD = '/etc/systemd/network/20-network.network';
const KEYFILE = '/etc/NetworkManager/system-connections/network.nmconnection';

describe('HostNetwork', () => {
  it('is a systemd-networkd file on systems that use it', () => {
    const config = configWith([new HostNetwork(PROPS)]);
    expect(textOf(config, NETWORKD)).toBe(
      [
        '[Match]',
        'MACAddress=52:54:00:96:00:a1',
        'Type=ether',
        '',
        '[Link]',
        'MTUBytes=1450',
        '',
        '[Network]',
        'DHCP=no',
        'Address=10.150.0.161/24',
        'Gateway=10.150.0.1',
        'DNS=10.150.0.1',
        'DNS=10.150.0.2',
        'Domains=lab.example.org',
        '',
      ].join('\n'),
    );
    expect(fileOf(config, NETWORKD)?.mode).toBe(0o644);
  });

  it('is a NetworkManager keyfile on systems that use it, readable only by root', () => {
    const config = configWith([new HostNetwork(PROPS)], { os: FCOS });
    expect(textOf(config, KEYFILE)).toBe(
      [
        '[connection]',
        'id=network',
        'type=ethernet',
        '',
        '[ethernet]',
        'mac-address=52:54:00:96:00:A1',
        'mtu=1450',
        '',
        '[ipv4]',
        'method=manual',
        'address1=10.150.0.161/24',
        'gateway=10.150.0.1',
        'dns=10.150.0.1;10.150.0.2;',
        'dns-search=lab.example.org;',
        '',
        '[ipv6]',
        'method=auto',
        '',
      ].join('\n'),
    );
    expect(fileOf(config, KEYFILE)?.mode).toBe(0o600);
  });

  it('uses DHCP if no address is given', () => {
    const dhcp = new HostNetwork({ interfaceName: 'eth0' });
    expect(textOf(configWith([dhcp]), NETWORKD)).toBe('[Match]\nName=eth0\n\n[Network]\nDHCP=ipv4\n');
    expect(textOf(configWith([dhcp], { os: FCOS }), KEYFILE)).toContain('interface-name=eth0');
    expect(textOf(configWith([dhcp], { os: FCOS }), KEYFILE)).toContain('method=auto');
  });

  const make = (props: object) => refusals(() => new HostNetwork({ ...PROPS, ...props }));

  it('is matched by exactly one of MAC and name', () => {
    expect(make({ interfaceName: 'eth0' })).toEqual(['KV1202 mac']);
    expect(make({ mac: undefined })).toEqual(['KV1202 mac']);
    expect(make({ mac: undefined, interfaceName: 'eth0' })).toEqual([]);
    for (const mac of ['52-54-00-96-00-a1', '01:00:5e:00:00:01', '00:00:00:00:00:00', 'ff:ff:ff:ff:ff:ff']) {
      expect(make({ mac })).toEqual(['KV1206 mac']);
    }
    expect(make({ mac: undefined, interfaceName: 'eth0\nName=*' })).toEqual(['KV1206 interfaceName']);
  });

  it('requires a reachable gateway that is not the machine itself', () => {
    expect(make({ gateway: '10.151.0.1' })).toEqual(['KV5731 gateway']);
    expect(make({ gateway: '10.150.0.161' })).toEqual(['KV5731 gateway']);
    expect(make({ addresses: ['10.1.0.2/24', '10.150.0.161/24'] })).toEqual([]);
    // NetworkManager refuses the whole keyfile.
    expect(make({ addresses: undefined })).toEqual(['KV5731 gateway']);
    expect(make({ addresses: undefined, gateway: undefined })).toEqual([]);
  });

  it('requires valid host addresses', () => {
    expect(make({ addresses: ['10.150.0.0/24'] })).toEqual(['KV5732 addresses[0]']);
    expect(make({ addresses: ['10.150.0.255/24'] })).toEqual(['KV5732 addresses[0]']);
    expect(make({ addresses: ['10.150.0.0/31'], gateway: '10.150.0.1' })).toEqual([]);
    expect(make({ addresses: ['10.150.0.300/24'] })).toEqual(['KV1301 addresses[0]']);
    expect(make({ addresses: ['10.150.0.1'] })).toEqual(['KV1206 addresses[0]']);
    expect(make({ addresses: ['fd00::1/64'], gateway: undefined })).toEqual([]);
    expect(make({ addresses: ['fd00::1/129'], gateway: undefined })).toEqual(['KV1206 addresses[0]']);
    expect(make({ addresses: undefined, dhcp: false })).toEqual(['KV5733 addresses']);
  });

  it('is allowed once per interface', () => {
    const machine = machineWith([new HostNetwork(PROPS)]);
    const second = new HostNetwork({ ...PROPS, name: 'second', mac: '52:54:00:96:00:a1' });
    expect(refusals(() => machine.add(second))).toEqual(['KV5625 the network of the interface 52:54:00:96:00:a1']);
    expect(refusals(() => machine.add(new HostNetwork({ ...PROPS, name: 'third', mac: '52:54:00:96:00:a2' })))).toEqual(
      [],
    );
  });

  it('has IPv6 addresses, and routes of both families', () => {
    const network = new HostNetwork({
      ...{ interfaceName: 'eth0', addresses: ['10.0.0.5/24', 'fd00::5/64'], acceptRa: false },
      ...{ gateway: '10.0.0.1', ipv6Gateway: 'fe80::1', dns: ['10.0.0.1', 'fd00::1'] },
      routes: [{ to: '10.20.0.0/16', via: '10.0.0.2', metric: 50 }, { to: 'fd20::/48' }],
    });
    expect(textOf(configWith([network]), NETWORKD)).toBe(
      [
        ...['[Match]', 'Name=eth0', '', '[Network]', 'DHCP=no', 'IPv6AcceptRA=no', 'Address=10.0.0.5/24'],
        ...['Address=fd00::5/64', 'Gateway=10.0.0.1', 'Gateway=fe80::1', 'DNS=10.0.0.1', 'DNS=fd00::1', ''],
        ...['[Route]', 'Destination=10.20.0.0/16', 'Gateway=10.0.0.2', 'Metric=50', ''],
        ...['[Route]', 'Destination=fd20::/48', ''],
      ].join('\n'),
    );
    expect(textOf(configWith([network], { os: FCOS }), KEYFILE)).toContain(
      [
        ...['[ipv4]', 'method=manual', 'address1=10.0.0.5/24', 'gateway=10.0.0.1', 'route1=10.20.0.0/16,10.0.0.2,50'],
        ...['dns=10.0.0.1;', '', '[ipv6]', 'method=manual', 'address1=fd00::5/64', 'gateway=fe80::1'],
        ...['route1=fd20::/48', 'dns=fd00::1;', ''],
      ].join('\n'),
    );
  });

  it('requires a reachable IPv6 gateway, and routers of the right family', () => {
    const ipv6 = { addresses: ['fd00::5/64'], gateway: undefined };
    expect(make({ ...ipv6, ipv6Gateway: 'fd00::1' })).toEqual([]);
    expect(make({ ...ipv6, ipv6Gateway: 'fd01::1' })).toEqual(['KV5731 ipv6Gateway']);
    expect(make({ ...ipv6, ipv6Gateway: 'fd00:0::5' })).toEqual(['KV5731 ipv6Gateway']);
    expect(make({ ...ipv6, gateway: '10.0.0.1' })).toEqual(['KV5731 gateway']);
    expect(make({ routes: [{ to: '10.20.0.0/16', via: 'fd00::1' }] })).toEqual(['KV5731 routes[0].via']);
    expect(make({ routes: [{ to: '10.20.0.0', via: '10.0.0.1' }] })).toEqual(['KV1206 routes[0].to']);
  });
});

describe('NetworkDevice', () => {
  const pathsOf = (parts: readonly IMachinePart[], os?: MachineOs) =>
    configWith(parts, os === undefined ? {} : { os })
      .storage!.files!.map(({ path }) => path.replace(/^.*(?:network|system-connections)\//, ''))
      .sort();

  it('is created together with its network', () => {
    const bridge = NetworkDevice.bridge({ name: 'br0', ports: ['52:54:00:96:00:A1', 'eth1'] });
    const parts = [new HostNetwork({ device: bridge, addresses: ['10.150.0.4/24'] })];
    expect(pathsOf(parts)).toEqual([
      ...['10-br0.netdev', '15-br0-5254009600a1.network', '15-br0-eth1.network', '20-network.network'],
    ]);
    expect(textOf(configWith(parts), '/etc/systemd/network/10-br0.netdev')).toBe(
      '[NetDev]\nName=br0\nKind=bridge\n\n[Bridge]\nSTP=no\n',
    );
    expect(pathsOf(parts, FCOS)).toEqual([
      ...['br0-5254009600a1.nmconnection', 'br0-eth1.nmconnection', 'network.nmconnection'],
    ]);
  });

  it('can be a VLAN on an interface with or without its own network', () => {
    const lan = new HostNetwork({ name: 'lan', interfaceName: 'eth0' });
    const vlan = (id: number, parent: VlanProps['parent']) =>
      new HostNetwork({
        name: `vlan${id}`,
        device: NetworkDevice.vlan({ id, parent }),
        addresses: [`10.0.${id}.5/24`],
      });
    const own = configWith([lan, vlan(20, lan)]);
    expect(textOf(own, '/etc/systemd/network/20-lan.network.d/vlan20.conf')).toBe('[Network]\nVLAN=vlan20\n');
    expect(pathsOf([vlan(20, 'eth0'), vlan(30, 'eth0')])).toEqual(
      [
        ...['10-vlan20.netdev', '10-vlan30.netdev', '15-eth0.network'],
        ...['15-eth0.network.d/vlan20.conf', '15-eth0.network.d/vlan30.conf'],
        ...['20-vlan20.network', '20-vlan30.network'],
      ].sort(),
    );
    // Without the file of the interface, its VLAN would never be made.
    expect(pathsOf([vlan(20, lan)])).toEqual(pathsOf([lan, vlan(20, lan)]));
    expect(pathsOf([vlan(20, lan)])).toContain('20-lan.network');
    // The second file of an interface would never be read.
    expect(refusals(() => machineWith([lan, vlan(20, 'eth0')]))).toEqual(['KV5625 the network of the interface eth0']);
  });

  it('takes its ports from other parts', () => {
    const bond = NetworkDevice.bond({ name: 'bond0', ports: ['eth0', 'eth1'] });
    const parts = [new HostNetwork({ device: bond }), new HostNetwork({ name: 'lan', interfaceName: 'eth1' })];
    expect(refusals(() => machineWith(parts))).toEqual(['KV5625 the network of the interface eth1']);
  });

  it.each<readonly [() => unknown, readonly string[]]>([
    [() => NetworkDevice.bridge({ name: 'br0', ports: [] }), ['KV1205 ports']],
    [() => NetworkDevice.bridge({ name: 'br0', ports: ['eth0', 'eth0'] }), ['KV1209 ports[1]']],
    [() => NetworkDevice.bridge({ name: 'br0', ports: ['br0'] }), ['KV1209 ports[0]']],
    [() => NetworkDevice.bridge({ name: 'br0/x', ports: ['eth0'] }), ['KV1206 name']],
    [() => NetworkDevice.bond({ name: 'bond0', ports: ['eth0'], mode: 'lacp' as BondMode }), ['KV1204 mode']],
    [() => NetworkDevice.vlan({ id: 4095, parent: 'eth0' }), ['KV1205 id']],
    [() => NetworkDevice.vlan({ id: 1, parent: {} as never }), ['KV1203 parent']],
    [
      () => new HostNetwork({ interfaceName: 'eth0', device: NetworkDevice.vlan({ id: 1, parent: 'eth0' }) }),
      ['KV1202 mac'],
    ],
  ])('is rejected (case %#)', (make, codes) => {
    expect(refusals(make)).toEqual(codes);
  });
});
