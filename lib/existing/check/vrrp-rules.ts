import { KEEPALIVED } from '../../balancer/codes';
import { BALANCER_FILE } from '../../balancer/existing/codes';
import { asInUse } from '../../balancer/existing/tolerated';
import type { Diagnostic } from '../../core/errors/diagnostic';
import type { FindingType } from '../../core/errors/finding-type';
import { isIpAddress, isSameHost } from '../../core/values/host';
import type { FilePlace } from '../source-text';
import type { Balancers, VrrpHost } from './cluster-model';
import { areNeighbors } from './cluster-rules';

const BOTH_HOLD = 'so both hosts would hold the address';

/** Checks that the hosts of each virtual address receive each other's VRRP advertisements, and that the address can move. */
export function validateRouters({ routers }: Balancers): readonly Diagnostic<FilePlace>[] {
  return routers.flatMap((own, i) => {
    const isOfOtherHost = ({ fileName }: VrrpHost): boolean => fileName !== own.fileName;
    const earlier = routers.slice(0, i).filter(isOfOtherHost);
    const partners = routers.filter((other) => isOfOtherHost(other) && sharesAddress(own, other));
    return [
      ...earlier.flatMap((other) => validateAddresses(own, other)),
      ...earlier.flatMap((other) => (sharesAddress(own, other) ? validatePair(own, other) : [])),
      ...partners.flatMap((other) => validatePeers(own, other, partners)),
    ];
  });
}

function sharesAddress(own: VrrpHost, other: VrrpHost): boolean {
  return own.addresses.some((address) => includes(other.addresses, address));
}

function includes(addresses: readonly string[], address: string | undefined): boolean {
  return address !== undefined && addresses.some((one) => isSameHost(one, address));
}

function at(own: VrrpHost, keyword: string, type: FindingType, message: string, fix?: string): Diagnostic<FilePlace> {
  return { ...asInUse({ type, details: fix === undefined ? { message } : { message, fix } }), ...own.placeOf(keyword) };
}

function validatePair(own: VrrpHost, other: VrrpHost): readonly Diagnostic<FilePlace>[] {
  const name = other.fileName;
  const deaf = (keyword: string, difference: string, fix?: string): Diagnostic<FilePlace> =>
    at(own, keyword, BALANCER_FILE.deafPeers, `${name} ${difference}, ${BOTH_HOLD}`, fix);
  const gap = Math.abs(own.priority - other.priority);
  const { loss } = own.priority > other.priority ? own : other;
  const modeOf = ({ peers }: VrrpHost): string => (peers.length > 0 ? 'unicast' : 'multicast');
  return [
    own.id !== other.id && deaf('virtual_router_id', `has the id ${other.id}, which differs from this one`),
    own.version !== other.version
      ? deaf('version', `uses VRRP ${other.version}, not ${own.version}`, 'use the same version on all hosts')
      : own.password !== other.password && deaf('authentication', 'has another password'),
    // In VRRP 3, a backup adopts the interval of the master.
    own.version === 2 &&
      other.version === 2 &&
      Math.round(own.interval) !== Math.round(other.interval) &&
      deaf(
        'advert_int',
        `has advert_int ${other.interval}, not ${own.interval}`,
        'use the same `advert_int` on all hosts',
      ),
    modeOf(own) !== modeOf(other) &&
      deaf('unicast_peer', `uses ${modeOf(other)}, not ${modeOf(own)}`, 'add `unicast_peer` on all hosts, or on none'),
    gap === 0 &&
      at(
        own,
        'priority',
        KEEPALIVED.equalPriorities,
        `${name} has the same priority`,
        'give each host another `priority`',
      ),
    loss <= gap &&
      at(
        own,
        'priority',
        BALANCER_FILE.neverMoves,
        `the priority is ${gap} away from that of ${name}, and a failure costs only ${loss}, so the address never moves`,
      ),
  ].filter((found) => found !== false);
}

function validatePeers(
  own: VrrpHost,
  other: VrrpHost,
  partners: readonly VrrpHost[],
): readonly Diagnostic<FilePlace>[] {
  const { source } = other;
  if (own.peers.length === 0 || other.peers.length === 0 || source === undefined || !isIpAddress(source)) return [];
  if (source === own.source || includes(own.peers, source)) return [];
  // A backup sends nothing, so its list matters only after a failover. If neither host lists the other, NAT may be between them.
  const isCertain = partners.every(({ priority }) => priority <= own.priority) && includes(other.peers, own.source);
  const message = `the peers lack ${source}, the address of ${other.fileName}, ${BOTH_HOLD}`;
  const type = isCertain ? BALANCER_FILE.deafPeers : KEEPALIVED.badPeers;
  return [at(own, 'unicast_peer', type, message, `add ${source} to \`unicast_peer\``)];
}

function validateAddresses(own: VrrpHost, other: VrrpHost): readonly Diagnostic<FilePlace>[] {
  const [first, otherFirst] = [own.addresses[0], other.addresses[0]];
  if (own.id !== other.id || first === undefined || otherFirst === undefined) return [];
  const isMulticast = own.peers.length + other.peers.length === 0;
  const arePeers = isMulticast ? areNeighbors(first, otherFirst) : includes(own.peers, other.source);
  const isSameFamily = first.includes(':') === otherFirst.includes(':');
  const areEqual =
    own.addresses.length === other.addresses.length && own.addresses.every((one) => includes(other.addresses, one));
  if (areEqual || !isSameFamily || !(arePeers || sharesAddress(own, other))) return [];
  const message = `${other.fileName} has the same router id, but the virtual addresses ${other.addresses.join(', ')}`;
  return [at(own, 'virtual_ipaddress', BALANCER_FILE.differentAddresses, message)];
}
