import { CORE } from '../../../core/errors/codes';
import type { Diagnostic } from '../../../core/errors/diagnostic';
import { problem } from '../../../core/errors/diagnostic';
import { show } from '../../../core/errors/format';
import { HOST_NAME_PATTERN, LABEL_PATTERN } from '../../../core/schema/patterns';
import { checkProps } from '../../../core/schema/props';
import { flag, integer, list, object, optional, required, text } from '../../../core/schema/schema';
import { IP_FORM, IPV6_FORM, isIpv6Neighbour, isSameHost } from '../../../core/values/host';
import { Cidr, Ipv4, IPV4_FORM } from '../../../core/values/ip';
import { addNetplanNetwork } from '../../cloud-init/netplan';
import { PARTS } from '../../codes/parts';
import type { IMachine, IMachinePart } from '../../config/machine';
import { INTERFACE_ADDRESS_PATTERN, INTERFACE_PATTERN, MAC_PATTERN, ROUTE_PATTERN } from '../../entries/patterns';
import type { InterfaceMatch, IVlanParent } from './interface-match';
import type { HostNetworkProps, InterfaceNetwork, NetworkRoute } from './interface-network';
import { isIpv6 } from './interface-network';
import { NETWORK_DEVICE, takenInterfaces, vlanParents } from './network-device';
import { keyfiles } from './network-manager';
import { networkdFiles } from './networkd';

const PROPS = object<HostNetworkProps>({
  mac: optional(text(MAC_PATTERN)),
  interfaceName: optional(text(INTERFACE_PATTERN)),
  device: optional(NETWORK_DEVICE),
  addresses: optional(list(text(INTERFACE_ADDRESS_PATTERN), { minItems: 1, unique: true })),
  dhcp: optional(flag()),
  acceptRa: optional(flag()),
  gateway: optional(text(IPV4_FORM)),
  ipv6Gateway: optional(text(IPV6_FORM)),
  routes: optional(
    list(
      object<NetworkRoute>({
        to: required(text(ROUTE_PATTERN)),
        via: optional(text(IP_FORM)),
        metric: optional(integer({ min: 0, max: 2 ** 32 - 1 })),
      }),
      { minItems: 1 },
    ),
  ),
  dns: optional(list(text(IP_FORM), { unique: true })),
  searchDomains: optional(list(text(HOST_NAME_PATTERN), { unique: true })),
  mtu: optional(integer({ min: 576, max: 65535, unit: 'bytes' })),
  name: optional(text(LABEL_PATTERN)),
});

/**
 * The network of an interface: static addresses, or DHCP. The interface can be a bridge, a bond or a VLAN, which is
 * created with it. The part writes files for systemd-networkd or keyfiles for NetworkManager, depending on the machine.
 * On Debian and Ubuntu it becomes the network config of cloud-init, which only `LibvirtHosts` delivers.
 */
export class HostNetwork implements IMachinePart, IVlanParent {
  /** The name of the part. */
  public readonly name: string;
  /** @internal */
  public readonly _interface: InterfaceMatch;
  private readonly network: InterfaceNetwork;

  /**
   * @throws KV12xx for invalid props, KV5731 to KV5733 for networks that cannot work.
   */
  public constructor(props: HostNetworkProps) {
    const given = checkProps('', PROPS, props, validateNetwork);
    this.name = given.name ?? 'network';
    const { device, mac, interfaceName = device?.name, acceptRa = true } = given;
    this._interface = { mac, interfaceName };
    this.network = { ...given, name: this.name, acceptRa, dhcp: given.dhcp ?? given.addresses === undefined };
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    if (machine.os.setup === 'installer') addNetplanNetwork(machine, this.network);
    else addNetworkFiles(machine, this.network);
    const { mac, interfaceName = '' } = this._interface;
    const { device } = this.network;
    // systemd-networkd reads an interface's VLANs only from drop-ins of the interface's own file, so add the parent
    // too. Adding it twice changes nothing.
    for (const parent of device === undefined ? [] : vlanParents(device)) parent.bind(machine);
    const taken = device === undefined ? [] : takenInterfaces(device);
    for (const [port, as] of [[mac?.toLowerCase() ?? interfaceName, this.name] as const, ...taken]) {
      machine.claimSetting(`the network of the interface ${port}`, as);
    }
  }
}

function addNetworkFiles(machine: IMachine, network: InterfaceNetwork): void {
  // NetworkManager ignores keyfiles that others can read.
  const [files, mode] =
    machine.os.network === 'systemd-networkd' ? [networkdFiles(network), 0o644] : [keyfiles(network), 0o600];
  for (const { path, contents } of files) machine.addFile({ path, overwrite: true, contents, mode });
}

function validateNetwork(props: HostNetworkProps): readonly Diagnostic[] {
  const { mac, interfaceName, device, dhcp, acceptRa, gateway } = props;
  const problems: Diagnostic[] = [...validateIpv6(props)];
  const matches = [mac, interfaceName, device].filter((match) => match !== undefined).length;
  if (matches !== 1) {
    const more = { given: matches === 0 ? 'none of them' : 'several', allowed: 'mac, interfaceName or device' };
    problems.push(
      problem(
        CORE.requiredField,
        'mac',
        'the interface is not identified: exactly one of mac, interfaceName and device must be set',
        more,
      ),
    );
  }
  const all = props.addresses?.map((address, i) => ({ address, at: `addresses[${i}]` }));
  const ipv4 = all?.filter(({ address }) => !isIpv6(address)) ?? [];
  const addresses = ipv4.length === 0 ? undefined : ipv4.map(({ address }) => address);
  if (all === undefined && dhcp === false && acceptRa !== true) {
    problems.push(
      problem(PARTS.noAddress, 'addresses', 'the interface does not get an address: it has neither addresses nor DHCP'),
    );
  }
  if (addresses === undefined && gateway !== undefined && (dhcp !== false || all !== undefined)) {
    const message = 'gateway is set, but without a static address the network of the gateway is unknown';
    problems.push(
      problem(PARTS.badGateway, 'gateway', message, { given: gateway, fix: 'give `addresses`, or leave it to DHCP' }),
    );
  }
  const parsed = ipv4.map(({ address, at }) => parseAddress(address, at, problems));
  if (gateway === undefined || addresses === undefined) return problems;
  const own = parsed.some((network, i) => network !== undefined && addresses[i]?.startsWith(`${gateway}/`) === true);
  const reaches = parsed.some((network) => network?.contains(Ipv4.parse(gateway)) === true);
  if (own || (!reaches && parsed.every((network) => network !== undefined))) {
    const message = own ? 'the gateway is the machine itself' : 'the gateway is not in any of the networks';
    problems.push(
      problem(PARTS.badGateway, 'gateway', message, { given: gateway, allowed: `an address of ${parsed.join(', ')}` }),
    );
  }
  return problems;
}

function validateIpv6({ addresses = [], ipv6Gateway, routes = [] }: HostNetworkProps): readonly Diagnostic[] {
  const problems = routes.flatMap(({ to, via }, i) => {
    if (via === undefined || isIpv6(via) === isIpv6(to)) return [];
    const more = { given: via, allowed: `an address of the same family as ${to}` };
    return [
      problem(
        PARTS.badGateway,
        `routes[${i}].via`,
        'the next hop and the destination have different IP families',
        more,
      ),
    ];
  });
  if (ipv6Gateway === undefined) return problems;
  const networks = addresses.filter(isIpv6);
  const isOwn = networks.some((network) => isSameHost(network.slice(0, network.indexOf('/')), ipv6Gateway));
  const isNear = isIpv6Neighbour(ipv6Gateway, networks);
  if (isNear && !isOwn) return problems;
  const message = isOwn ? 'the gateway is the machine itself' : 'the gateway is not in any of the networks';
  const allowed = ['a link-local address', ...networks.map((network) => `an address of ${network}`)].join(', ');
  return [...problems, problem(PARTS.badGateway, 'ipv6Gateway', message, { given: ipv6Gateway, allowed })];
}

const SMALLEST_WITH_ENDS = 4;

function parseAddress(address: string, at: string, problems: Diagnostic[]): Cidr | undefined {
  const network = Cidr.lenient(address);
  const host = address.slice(0, address.indexOf('/'));
  if (network === undefined || !Ipv4.isValid(host)) {
    const more = { given: show(address), allowed: 'for example 10.150.0.161/24' };
    problems.push(problem(CORE.badIp, at, 'the value is not an IPv4 address', more));
    return undefined;
  }
  const offset = Ipv4.parse(host).toNumber() - network.network.toNumber();
  if (network.size >= SMALLEST_WITH_ENDS && (offset === 0 || offset === network.size - 1)) {
    const message = offset === 0 ? 'the address is the network address' : 'the address is the broadcast address';
    problems.push(
      problem(PARTS.badInterfaceAddress, at, message, {
        given: address,
        allowed: `another one of ${network.toString()}`,
      }),
    );
  }
  return network;
}
