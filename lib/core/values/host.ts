import type * as IpAddr from 'ipaddr.js';

import type { TextPattern } from '../schema/patterns';
import { SUBDOMAIN_PATTERN } from '../schema/patterns';
import { IPV4_FORM } from './ip';

const GROUP = '[\\dA-Fa-f]{1,4}';
/** Groups on both sides of `::`: so many before it, the rest behind it. */
const SHORTENED = [1, 2, 3, 4, 5, 6].map((before) => `(?:${GROUP}:){${before}}(?::${GROUP}){1,${7 - before}}`);
const IPV6 = [`(?:${GROUP}:){7}${GROUP}`, ...SHORTENED, `(?:${GROUP}:){1,7}:`, `:(?:(?::${GROUP}){1,7}|:)`].join('|');

/** The form of an IPv6 address, for tables. */
export const IPV6_FORM: TextPattern = {
  pattern: new RegExp(`^(?:${IPV6})$`),
  form: 'an IPv6 address, for example fd00::10',
};

/** The form of an IP address, for tables. */
export const IP_FORM: TextPattern = {
  pattern: new RegExp(`${IPV4_FORM.pattern!.source}|${IPV6_FORM.pattern.source}`),
  form: 'an IP address, for example 10.0.0.10 or fd00::10',
};

/** The form of the address of a host, for tables. What ends with a number is an IPv4 address, or a mistyped one. */
export const HOST_FORM: TextPattern = {
  pattern: new RegExp(`${IP_FORM.pattern.source}|^(?!.*\\.\\d+$)${SUBDOMAIN_PATTERN.pattern.source.slice(1)}`),
  form: 'an IP address or a DNS name in lower case, for example 10.0.0.10 or etcd-0.example.org',
  maxLength: SUBDOMAIN_PATTERN.maxLength,
};

/** Whether a string is an IP address. */
export function isIpAddress(text: string): boolean {
  return IP_FORM.pattern.test(text);
}

/** A host as it is in a URL: IPv6 addresses in brackets. */
export function inUrl(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}

/** Whether two texts mean the same address or name. IPv6 addresses can be written in several ways. */
export function isSameHost(a: string, b: string): boolean {
  return a === b || (a.includes(':') && b.includes(':') && canonical(a) === canonical(b));
}

/** Whether an IPv6 address is in one of the networks, or link-local, which every interface reaches. */
export function isIpv6Neighbour(address: string, networks: readonly string[]): boolean {
  const { IPv6 } = ipaddr();
  const parsed = IPv6.parse(address);
  return parsed.range() === 'linkLocal' || networks.some((network) => parsed.match(IPv6.parseCIDR(network)));
}

function canonical(address: string): string {
  const { IPv6 } = ipaddr();
  return IPv6.isValid(address) ? IPv6.parse(address).toString() : address;
}

// Loaded with the first address that needs it, so that other programs start faster.
function ipaddr(): typeof IpAddr {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  return require('ipaddr.js') as typeof IpAddr;
}
