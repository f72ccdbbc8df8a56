import { toYaml } from '../../core/output/yaml';
import type { IMachine, IMachinePart } from '../config/machine';
import type { NetplanDefinition as Definition } from '../config/machine-facts';
import type { MachineEntries } from '../entries/entries';
import type { InterfaceMatch } from '../parts/network/interface-match';
import type { InterfaceNetwork } from '../parts/network/interface-network';
import { matchOf, NetworkDevice } from '../parts/network/network-device';

// The installer never changes the network, so the definitions are facts about the machine, not files of its config.

/** Adds the network of an interface to the cloud-init network config. */
export function addNetplanNetwork(machine: IMachine, network: InterfaceNetwork): void {
  const { device } = network;
  const definitions = device === undefined ? [ethernet(network)] : deviceDefinitions(device);
  const [section, id] = definitions.at(-1)!;
  claim(machine, `the interface ${id}`, [...definitions, [section, id, addressSettings(network)]]);
}

/**
 * The network part for a machine that boots with a seed. It names the interface, so that other parts can add VLANs to
 * it.
 *
 * @param network The addresses of the interface, with its MAC address.
 */
export function seedNetwork(interfaceName: string, network: InterfaceNetwork & { readonly mac: string }): IMachinePart {
  const settings = { match: { macaddress: network.mac }, 'set-name': interfaceName, ...addressSettings(network) };
  return {
    name: network.name,
    bind: (machine) => {
      machine.claimSetting('the source of the network config', { type: 'seed' });
      machine.claimSetting(`the network of the interface ${network.mac}`, network.name);
      claim(machine, `the interface ${interfaceName}`, [['ethernets', interfaceName, settings]]);
    },
  };
}

/** Whether parts configure the network of a machine that has no seed to deliver it. */
export function hasUndeliveredNetwork(entries: MachineEntries): boolean {
  return definitionsOf(entries).length > 0 && entries.facts('seed').length === 0;
}

/** Renders cloud-init's `network-config`, in netplan format. */
export function renderNetworkConfig(entries: MachineEntries): string {
  const sections: Record<string, Map<string, object>> = {};
  for (const [section, id, settings] of definitionsOf(entries)) {
    const merged = (sections[section] ??= new Map<string, object>());
    merged.set(id, { ...merged.get(id), ...settings });
  }
  const lists = Object.entries(sections).map(([section, merged]) => [section, Object.fromEntries(merged)] as const);
  return toYaml({ version: 2, ...Object.fromEntries(lists) });
}

function claim(machine: IMachine, owner: string, definitions: readonly Definition[]): void {
  machine.claimSetting(`the netplan definitions of ${owner}`, { type: 'netplan', definitions });
}

function definitionsOf(entries: MachineEntries): readonly Definition[] {
  return entries.facts('netplan').flatMap(({ definitions }) => definitions);
}

function ethernet({ mac, interfaceName = '' }: InterfaceMatch): Definition {
  if (mac === undefined) return ['ethernets', interfaceName, {}];
  const macaddress = mac.toLowerCase();
  return ['ethernets', `mac${macaddress.replaceAll(':', '')}`, { match: { macaddress } }];
}

/** The definitions of a device's ports, followed by its own. */
function deviceDefinitions({ name, _kind: kind, _ports: ports }: NetworkDevice): readonly Definition[] {
  const below = ports.map((port): readonly Definition[] => {
    if (typeof port === 'string') return [ethernet(matchOf(port))];
    if (NetworkDevice.isNetworkDevice(port)) return deviceDefinitions(port);
    // A HostNetwork adds its own definitions.
    return [];
  });
  const interfaces = ports.map((port) => {
    if (typeof port === 'string') return ethernet(matchOf(port))[1];
    return NetworkDevice.isNetworkDevice(port) ? port.name : ethernet(port._interface)[1];
  });
  const own: Definition =
    kind.kind === 'vlan'
      ? ['vlans', name, { id: kind.id, link: interfaces[0] }]
      : kind.kind === 'bond'
        ? ['bonds', name, { interfaces, parameters: { mode: kind.mode, 'mii-monitor-interval': 100 } }]
        : ['bridges', name, { interfaces, parameters: { stp: kind.stp } }];
  return [...below.flat(), own];
}

function addressSettings(network: InterfaceNetwork): object {
  const { addresses, dhcp, acceptRa, gateway, ipv6Gateway, dns = [], searchDomains = [], mtu } = network;
  const routes = [
    ...(gateway === undefined ? [] : [{ to: '0.0.0.0/0', via: gateway }]),
    ...(ipv6Gateway === undefined ? [] : [{ to: '::/0', via: ipv6Gateway }]),
    ...(network.routes ?? []).map((route) => (route.via === undefined ? { ...route, scope: 'link' } : route)),
  ];
  const nameservers = {
    ...(dns.length > 0 && { addresses: dns }),
    ...(searchDomains.length > 0 && { search: searchDomains }),
  };
  return {
    dhcp4: dhcp,
    ...(!acceptRa && { 'accept-ra': false }),
    addresses,
    ...(routes.length > 0 && { routes }),
    ...(Object.keys(nameservers).length > 0 && { nameservers }),
    mtu,
  };
}
