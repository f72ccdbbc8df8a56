import type * as IpAddr from 'ipaddr.js';

import type { TextPattern } from '../schema/patterns';
import { SUBDOMAIN_PATTERN } from '../schema/patterns';
import { IPV4_FORM } from './ip';

const GROUP = '[\\dA-Fa-f]{1,4}';
/** Addresses with groups on both sides of `::`, one pattern for each number of groups before it. */
const SHORTENED = [1, 2, 3, 4, 5, 6].map((before) => `(?:${GROUP}:){${before}}(?::${GROUP}){1,${7 - before}}`);
const IPV6 = [`(?:${GROUP}:){7}${GROUP}`, ...SHORTENED, `(?:${GROUP}:){1,7}:`, `:(?:(?::${GROUP}){1,7}|:)`].join('|');

/** The IPv6 address format, for schemas. */
export const IPV6_FORM: TextPattern = {
  pattern: new RegExp(`^(?:${IPV6})$`),
  form: 'an IPv6 address, for example fd00::10',
};

/** The IP address format, for schemas. */
export const IP_FORM: TextPattern = {
  pattern: new RegExp(`${IPV4_FORM.pattern!.source}|${IPV6_FORM.pattern.source}`),
  form: 'an IP address, for example 10.0.0.10 or fd00::10',
};

/** The host address format, for schemas. A value that ends with a number is an IPv4 address, or a mistyped one. */
export const HOST_FORM: TextPattern = {
  pattern: new RegExp(`${IP_FORM.pattern.source}|^(?!.*\\.\\d+$)${SUBDOMAIN_PATTERN.pattern.source.slice(1)}`),
  form: 'an IP address or a DNS name in lower case, for example 10.0.0.10 or etcd-0.example.org',
  maxLength: SUBDOMAIN_PATTERN.maxLength,
};

export function isIpAddress(text: string): boolean {
  return IP_FORM.pattern.test(text);
}

/** Formats a host for a URL: IPv6 addresses go in brackets. */
export function formatUrlHost(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}

/** Whether two strings mean the same address or name. IPv6 addresses can be written in several ways. */
export function isSameHost(a: string, b: string): boolean {
  return a === b || (a.includes(':') && b.includes(':') && normalizeAddress(a) === normalizeAddress(b));
}

/** Whether an IPv6 address is in one of the networks, or is link-local and therefore reachable from every interface. */
export function isIpv6Neighbour(address: string, networks: readonly string[]): boolean {
  const { IPv6 } = loadIpaddr();
  const parsed = IPv6.parse(address);
  return parsed.range() === 'linkLocal' || networks.some((network) => parsed.match(IPv6.parseCIDR(network)));
}

function normalizeAddress(address: string): string {
  const { IPv6 } = loadIpaddr();
  return IPv6.isValid(address) ? IPv6.parse(address).toString() : address;
}

// Loaded on first use, so that programs that do not need it start faster.
function loadIpaddr(): typeof IpAddr {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  return require('ipaddr.js') as typeof IpAddr;
}
