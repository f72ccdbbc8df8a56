import type { IniLine } from '../ini';
import { renderIni } from '../ini';
import type { InterfaceMatch } from './interface-match';
import type { InterfaceNetwork, NetworkFile } from './interface-network';
import type { NetworkPort } from './network-device';
import { idOf, matchOf, NetworkDevice } from './network-device';

const FOLDER = '/etc/systemd/network';

/** The systemd-networkd files for a network and its underlying devices. */
export function networkdFiles(network: InterfaceNetwork): readonly NetworkFile[] {
  const { device, name } = network;
  const own = { path: `${FOLDER}/20-${name}.network`, contents: networkText(network) };
  return device === undefined ? [own] : [...deviceFiles(device), own];
}

function networkText(network: InterfaceNetwork): string {
  const { device, addresses = [], dhcp, acceptRa, gateway, ipv6Gateway, routes = [] } = network;
  const { dns = [], searchDomains = [], mtu } = network;
  return renderIni([
    { name: 'Match', lines: matchLines(device === undefined ? network : matchOf(device)) },
    { name: 'Link', lines: [{ key: 'MTUBytes', value: mtu }] },
    {
      name: 'Network',
      lines: [
        { key: 'DHCP', value: dhcp ? 'ipv4' : 'no' },
        { key: 'IPv6AcceptRA', value: acceptRa ? undefined : 'no' },
        ...addresses.map((value) => ({ key: 'Address', value })),
        { key: 'Gateway', value: gateway },
        { key: 'Gateway', value: ipv6Gateway },
        ...dns.map((value) => ({ key: 'DNS', value })),
        { key: 'Domains', value: searchDomains.length === 0 ? undefined : searchDomains.join(' ') },
      ],
    },
    ...routes.map(({ to, via, metric }) => ({
      name: 'Route',
      lines: [
        { key: 'Destination', value: to },
        { key: 'Gateway', value: via },
        { key: 'Metric', value: metric },
      ],
    })),
  ]);
}

/** @param address The key that matches the MAC address. */
function matchLines({ mac, interfaceName }: InterfaceMatch, address = 'MACAddress'): readonly IniLine[] {
  return [
    { key: address, value: mac?.toLowerCase() },
    // A bridge that the interface joins has the same MAC address.
    { key: 'Type', value: mac === undefined ? undefined : 'ether' },
    { key: 'Name', value: interfaceName },
  ];
}

function deviceFiles(device: NetworkDevice): readonly NetworkFile[] {
  const { name, _kind: kind, _ports: ports } = device;
  const settings = {
    bridge: { name: 'Bridge', lines: [{ key: 'STP', value: kind.kind === 'bridge' && kind.stp ? 'yes' : 'no' }] },
    bond: {
      name: 'Bond',
      lines: [
        { key: 'Mode', value: kind.kind === 'bond' ? kind.mode : undefined },
        // Without this setting, a lost link is not detected.
        { key: 'MIIMonitorSec', value: '100ms' },
      ],
    },
    vlan: { name: 'VLAN', lines: [{ key: 'Id', value: kind.kind === 'vlan' ? kind.id : undefined }] },
  };
  const netdev = {
    name: 'NetDev',
    lines: [
      { key: 'Name', value: name },
      { key: 'Kind', value: kind.kind },
    ],
  };
  return [
    { path: `${FOLDER}/10-${name}.netdev`, contents: renderIni([netdev, settings[kind.kind]]) },
    ...ports.flatMap((port) => {
      if (typeof port !== 'string' && !NetworkDevice.isNetworkDevice(port)) return [vlanFile(`20-${port.name}`, name)];
      const below = typeof port === 'string' ? [] : deviceFiles(port);
      return [...below, ...(kind.kind === 'vlan' ? carrierFiles(port, name) : [portFile(port, device)])];
    }),
  ];
}

/** An interface that is a port of a bridge or bond. */
function portFile(port: NetworkPort, { name, _kind: { kind } }: NetworkDevice): NetworkFile {
  // A bond assigns its own MAC address to its ports.
  const match = matchLines(matchOf(port), kind === 'bond' ? 'PermanentMACAddress' : 'MACAddress');
  const lines = [{ key: kind === 'bond' ? 'Bond' : 'Bridge', value: name }];
  const contents = renderIni([
    { name: 'Match', lines: match },
    { name: 'Network', lines },
  ]);
  return { path: `${FOLDER}/15-${name}-${idOf(port)}.network`, contents };
}

/** An interface without addresses, which several VLANs may share. */
function carrierFiles(port: NetworkPort, vlan: string): readonly NetworkFile[] {
  const file = `15-${idOf(port)}`;
  const contents = renderIni([
    { name: 'Match', lines: matchLines(matchOf(port)) },
    { name: 'Network', lines: [{ key: 'LinkLocalAddressing', value: 'no' }] },
  ]);
  return [{ path: `${FOLDER}/${file}.network`, contents }, vlanFile(file, vlan)];
}

/** Attaches a VLAN to an interface in a separate file, because the interface may belong to another part. */
function vlanFile(network: string, vlan: string): NetworkFile {
  return { path: `${FOLDER}/${network}.network.d/${vlan}.conf`, contents: `[Network]\nVLAN=${vlan}\n` };
}
