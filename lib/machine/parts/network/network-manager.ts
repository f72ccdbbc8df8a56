import type { IniSection } from '../ini';
import { renderIni } from '../ini';
import type { InterfaceMatch } from './interface-match';
import type { InterfaceNetwork, NetworkFile } from './interface-network';
import { isIpv6 } from './interface-network';
import { idOf, matchOf, NetworkDevice } from './network-device';

const FOLDER = '/etc/NetworkManager/system-connections';

/** The device that an interface is a port of. */
interface Controller {
  readonly name: string;
  readonly kind: string;
}

/** The NetworkManager keyfiles for a network and its underlying devices. */
export function keyfiles(network: InterfaceNetwork): readonly NetworkFile[] {
  const { device, name } = network;
  if (device === undefined) return [keyfile(name, ethernet(name, network, network.mtu), addressSections(network))];
  return [keyfile(name, deviceSections(name, device, network.mtu), addressSections(network)), ...belowDevice(device)];
}

function keyfile(id: string, ...sections: readonly (readonly IniSection[])[]): NetworkFile {
  return { path: `${FOLDER}/${id}.nmconnection`, contents: renderIni(sections.flat()) };
}

function addressSections(network: InterfaceNetwork): readonly IniSection[] {
  const { addresses = [], dhcp, acceptRa, gateway, ipv6Gateway, routes = [], dns = [], searchDomains = [] } = network;
  const section = (name: 'ipv4' | 'ipv6', method: string, gateway: string | undefined, search: boolean): IniSection => {
    const ofFamily = (text: string): boolean => isIpv6(text) === (name === 'ipv6');
    return {
      name,
      lines: [
        { key: 'method', value: method },
        ...addresses.filter(ofFamily).map((value, i) => ({ key: `address${i + 1}`, value })),
        { key: 'gateway', value: gateway },
        ...routes
          .filter(({ to }) => ofFamily(to))
          .map(({ to, via, metric }, i) => {
            const more = metric === undefined ? [via] : [via ?? '', String(metric)];
            return { key: `route${i + 1}`, value: [to, ...more].filter((part) => part !== undefined).join(',') };
          }),
        { key: 'dns', value: semicolonList(dns.filter(ofFamily)) },
        { key: 'dns-search', value: search ? semicolonList(searchDomains) : undefined },
      ],
    };
  };
  const hasIpv4 = addresses.some((address) => !isIpv6(address));
  const hasIpv6 = addresses.some(isIpv6);
  const ipv4 = dhcp ? 'auto' : hasIpv4 ? 'manual' : 'disabled';
  const ipv6 = acceptRa ? 'auto' : hasIpv6 ? 'manual' : 'link-local';
  return [section('ipv4', ipv4, gateway, ipv4 !== 'disabled'), section('ipv6', ipv6, ipv6Gateway, ipv4 === 'disabled')];
}

function semicolonList(items: readonly string[]): string | undefined {
  return items.length === 0 ? undefined : `${items.join(';')};`;
}

function ethernet(id: string, match: InterfaceMatch, mtu?: number, controller?: Controller): readonly IniSection[] {
  return [
    connection(id, 'ethernet', match.interfaceName, controller),
    {
      name: 'ethernet',
      lines: [
        { key: 'mac-address', value: match.mac?.toUpperCase() },
        { key: 'mtu', value: mtu },
      ],
    },
  ];
}

function connection(id: string, type: string, interfaceName?: string, controller?: Controller): IniSection {
  return {
    name: 'connection',
    lines: [
      { key: 'id', value: id },
      { key: 'type', value: type },
      { key: 'interface-name', value: interfaceName },
      { key: 'master', value: controller?.name },
      { key: 'slave-type', value: controller?.kind },
    ],
  };
}

function deviceSections(
  id: string,
  { name, _kind: kind, _ports: [parent] }: NetworkDevice,
  mtu?: number,
  controller?: Controller,
): readonly IniSection[] {
  const first = connection(id, kind.kind, name, controller);
  const mtuLine = { key: 'mtu', value: mtu };
  if (kind.kind === 'bridge') {
    const bridge = { name: 'bridge', lines: [{ key: 'stp', value: String(kind.stp) }] };
    return [first, { name: 'ethernet', lines: [mtuLine] }, bridge];
  }
  if (kind.kind === 'bond') {
    const lines = [
      { key: 'miimon', value: 100 },
      { key: 'mode', value: kind.mode },
    ];
    return [first, { name: 'ethernet', lines: [mtuLine] }, { name: 'bond', lines }];
  }
  const isPort = typeof parent === 'string' || NetworkDevice.isNetworkDevice(parent);
  const { mac, interfaceName } = isPort ? matchOf(parent) : parent!._interface;
  return [
    first,
    { name: 'ethernet', lines: [{ key: 'mac-address', value: mac?.toUpperCase() }, mtuLine] },
    {
      name: 'vlan',
      lines: [
        { key: 'id', value: kind.id },
        { key: 'parent', value: interfaceName },
      ],
    },
  ];
}

const WITHOUT_ADDRESSES: readonly IniSection[] = ['ipv4', 'ipv6'].map((name) => ({
  name,
  lines: [{ key: 'method', value: 'disabled' }],
}));

/** The connections for a device's ports. */
function belowDevice({ name, _kind: { kind }, _ports: ports }: NetworkDevice): readonly NetworkFile[] {
  const controller = kind === 'vlan' ? undefined : { name, kind };
  // Several VLANs may share an interface.
  const addresses = kind === 'vlan' ? WITHOUT_ADDRESSES : [];
  return ports.flatMap((port) => {
    // A parent that is a HostNetwork writes its own file.
    if (typeof port !== 'string' && !NetworkDevice.isNetworkDevice(port)) return [];
    const id = `${kind === 'vlan' ? '' : `${name}-`}${idOf(port)}`;
    if (typeof port === 'string') return [keyfile(id, ethernet(id, matchOf(port), undefined, controller), addresses)];
    return [keyfile(id, deviceSections(id, port, undefined, controller), addresses), ...belowDevice(port)];
  });
}
