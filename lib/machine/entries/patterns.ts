import type { TextPattern } from '../../core/schema/patterns';
import { HOST_NAME_PATTERN } from '../../core/schema/patterns';
import { IPV6_FORM } from '../../core/values/host';
import { NETWORK_FORM } from '../../core/values/ip';

/** An absolute path that Ignition accepts: no empty, `.` or `..` segment, and no trailing slash. */
export const PATH_PATTERN: TextPattern = {
  // eslint-disable-next-line no-control-regex -- control characters are what is left out
  pattern: /^(?:\/|(?:\/(?!\.{1,2}(?:\/|$))[^/\u0000-\u001f\u007f\p{Surrogate}]+)+)$/u,
  form: 'an absolute path without `.`, `..` and empty parts, for example /etc/kubernetes/admin.conf',
  maxLength: 4095,
};

/** The host name of a machine. The kernel's limit is 64 characters. */
export const NODE_NAME_PATTERN: TextPattern = { ...HOST_NAME_PATTERN, maxLength: 64 };

/** The name of a network interface. */
export const INTERFACE_PATTERN: TextPattern = {
  pattern: /^(?!\.{1,2}$)[A-Za-z0-9._-]{1,15}$/,
  form: 'at most 15 letters, digits and . _ -, for example eth0',
};

/** The MAC address of a network interface. */
export const MAC_PATTERN: TextPattern = {
  pattern: /^(?!00(?::00){5}$)[0-9A-Fa-f][02468ACEace](?::[0-9A-Fa-f]{2}){5}$/,
  form: 'six pairs of hexadecimal digits, not a multicast address, for example 52:54:00:12:34:56',
};

const IPV6 = IPV6_FORM.pattern.source.slice(1, -1);
const IPV6_LENGTH = '(?:12[0-8]|1[01]\\d|[1-9]?\\d)';

/** An address with its prefix length. */
export const INTERFACE_ADDRESS_PATTERN: TextPattern = {
  pattern: new RegExp(`^(?:\\d{1,3}(?:\\.\\d{1,3}){3}/(?:[1-9]|[12]\\d|3[0-2])|${IPV6}/${IPV6_LENGTH})$`),
  form: 'an IP address and the length of the prefix, for example 10.150.0.161/24 or fd00::10/64',
};

/** The destination network of a route. */
export const ROUTE_PATTERN: TextPattern = {
  pattern: new RegExp(`${NETWORK_FORM.pattern!.source}|^${IPV6}/${IPV6_LENGTH}$`),
  form: 'an IP network, for example 10.20.0.0/16 or fd20::/48',
};

/** A user or group ID. */
export const ID_RANGE = { min: 0, max: 4294967294 };

/** The mode of a file. */
export const MODE_RANGE = { min: 0, max: 0o7777 };
