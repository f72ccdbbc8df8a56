import type { Cidr } from '../../core/values/ip';
import { Ipv4, notOfHosts } from '../../core/values/ip';
import { formatNames } from './engine/listed';
import type { RenderedTree } from './engine/rendered-tree';
import type { Place, ReportAt } from './engine/rule';
import { objectRule, treeRule } from './engine/rule';
import type { Network } from './networks';
import { collectNetworks, INTERNAL, NODES } from './networks';
import type { StaticInstanceBody } from './nodes/static-instances';
import { staticInstances } from './nodes/static-instances';

interface AddressedHost {
  readonly name: string;
  readonly text: string;
  readonly address: Ipv4;
}

/**
 * Hosts whose problems are reported together. All infrastructure hosts share one place, and every other StaticInstance
 * has its own.
 */
interface HostsAtPlace {
  readonly place: Place;
  readonly hosts: readonly AddressedHost[];
}

function parseHostAddress(name: string, text: unknown): readonly AddressedHost[] {
  return Ipv4.isValid(text) ? [{ name, text, address: Ipv4.parse(text) }] : [];
}

function hostsOf(tree: RenderedTree): readonly HostsAtPlace[] {
  const planned = new Set(tree.hosts.map(({ address }) => address));
  const instances = staticInstances(tree).filter(({ fields }) => !planned.has(fields.spec?.address ?? ''));
  return [
    {
      place: { scope: tree.hosts[0]?.cluster ?? tree.root, property: 'infrastructure' },
      hosts: tree.hosts.flatMap(({ name, address }) => parseHostAddress(name, address)),
    },
    ...instances.map(({ scope, name, fields }) => ({
      place: { scope, property: 'spec.address' },
      hosts: parseHostAddress(name, fields.spec?.address),
    })),
  ];
}

/** The addresses of all hosts in the program. */
export function hostAddresses(tree: RenderedTree): readonly Ipv4[] {
  return hostsOf(tree).flatMap(({ hosts }) => hosts.map(({ address }) => address));
}

/** Reports, for each place, the hosts whose address has a problem. */
function reportHosts(
  tree: RenderedTree,
  report: ReportAt,
  isFaulty: (address: Ipv4) => boolean,
  details: { readonly message: string; readonly allowed: string },
): void {
  for (const { place, hosts } of hostsOf(tree)) {
    const faulty = hosts.filter(({ address }) => isFaulty(address));
    if (faulty.length === 0) continue;
    const given = formatNames(new Set(faulty.map(({ name, text }) => `${name} ${text}`)));
    report(place.scope, place.property, { ...details, given });
  }
}

export const HOSTS_ARE_OUTSIDE_OF_PODS = treeRule(
  {
    code: 'KV3510',
    level: 'error',
    advice: true,
    title: 'a host address is inside the Pod or Service network',
    explanation:
      'Traffic to such a host ends at a Pod or a Service. Before it installs, dhctl checks only the networks of ' +
      'the first master. The two networks cannot be changed later.',
    fix: 'choose another podSubnetCIDR or serviceSubnetCIDR (`install` of Deckhouse) before the cluster is created',
    source: "dhctl's preflight checks, for the first master",
  },
  (tree, report) => {
    const internal = internalNetworks(tree);
    for (const { name, property, cidr } of collectNetworks(tree)) {
      // If whole networks overlap, KV3704 reports it.
      if (name === NODES || name === INTERNAL || internal.some((own) => own.overlaps(cidr))) continue;
      const allowed = `addresses outside ${property} ${cidr.toString()}`;
      reportHosts(tree, report, (address) => cidr.contains(address), {
        message: `hosts have addresses in the ${name}`,
        allowed,
      });
    }
  },
);

export const HOSTS_ARE_IN_INTERNAL_NETWORKS = treeRule(
  {
    code: 'KV3511',
    level: 'error',
    advice: true,
    title: 'the address of a host is in none of the internal networks',
    explanation:
      'With internalNetworkCIDRs a host looks for its own address in these networks. When it finds none, its set-up stops ' +
      'with "Failed to discover node_ip".',
    fix: 'add the network of the host to internalNetworkCIDRs, or correct its address',
    source: "Deckhouse's bashible, which sets up nodes",
  },
  (tree, report) => {
    const internal = internalNetworks(tree);
    if (internal.length === 0) return;
    reportHosts(tree, report, (address) => !internal.some((cidr) => cidr.contains(address)), {
      message: 'hosts have addresses in none of the internal networks',
      allowed: `addresses in internalNetworkCIDRs: ${internal.join(', ')}`,
    });
  },
);

export const HOSTS_HAVE_ADDRESSES_OF_HOSTS = treeRule(
  {
    code: 'KV3512',
    level: 'error',
    advice: true,
    title: 'a host has the address of a network or its broadcast address',
    explanation: 'The first and the last address of a network belong to no host.',
    fix: 'correct the address of the host, or internalNetworkCIDRs',
    source: 'our own; RFC 1122',
  },
  (tree, report) => {
    for (const cidr of internalNetworks(tree)) {
      // A /31 or /32 has no network or broadcast address.
      if (cidr.prefix > 30) continue;
      const first = cidr.network.toNumber();
      const ends = [first, first + cidr.size - 1];
      reportHosts(tree, report, (address) => ends.includes(address.toNumber()), {
        message: `hosts have the first or the last address of ${cidr.toString()}`,
        allowed: 'the addresses between the two',
      });
    }
  },
);

function internalNetworks(tree: RenderedTree): readonly Cidr[] {
  return collectNetworks(tree)
    .filter(({ name }: Network) => name === INTERNAL)
    .map(({ cidr }) => cidr);
}

export const INSTANCES_HAVE_ADDRESSES_OF_HOSTS = objectRule<StaticInstanceBody>(
  {
    code: 'KV3513',
    level: 'error',
    advice: true,
    title: 'a StaticInstance has an address that no host can have',
    explanation:
      'Loopback, link-local, multicast and reserved addresses lead to no other machine: the cluster would try to log in to ' +
      'itself, or nowhere.',
    fix: 'set the address through which the masters reach the host',
    source: 'our own; the platform accepts it',
  },
  ['StaticInstance'],
  ({ fields: { spec } }, report) => {
    const address = spec?.address ?? '';
    const what = notOfHosts(address);
    if (what !== undefined)
      report('spec.address', {
        message: `a host cannot have the address ${address}, which is ${what}`,
        given: address,
      });
  },
);
