import { CORE } from '../../core/errors/codes';
import type { ShapeFault } from '../../core/errors/diagnostic';
import { fault, patternFault } from '../../core/errors/diagnostic';
import { DnsName } from '../../core/values/dns-name';
import { Ipv4 } from '../../core/values/ip';
import { HAPROXY } from '../codes';
import type { HaproxyBackend, HaproxyDefaults } from './sections';
import type { HaproxyCheckRequest, HaproxyServerOptions } from './server';

/** The faults of the servers of a backend and of what they are checked by. */
export function serverFaults(backend: HaproxyBackend, at: string, defaults: HaproxyDefaults): readonly ShapeFault[] {
  const requests = backend.httpchk ?? defaults.httpchk ?? [];
  const byTls = requests.some(({ ssl }) => ssl === true);
  return [
    ...backend.server.flatMap((server, i) => {
      const place = `${at}.server[${i}]`;
      return [
        ...addressFaults(server.address, `${place}.address`),
        ...(byTls ? verifyFaults(effective(server, backend, defaults), place) : []),
      ];
    }),
    ...(backend.httpchk ?? []).flatMap((request, i) => hostFaults(request, `${at}.httpchk[${i}]`)),
  ];
}

/** The options of a server together with those that it inherits. */
export function effective(
  server: HaproxyServerOptions,
  backend: HaproxyBackend,
  defaults: HaproxyDefaults,
): HaproxyServerOptions {
  return { ...defaults['default-server'], ...backend['default-server'], ...server };
}

function addressFaults(address: string, property: string): readonly ShapeFault[] {
  // Four numbers that are not an address would be looked up as a name, and found nowhere.
  const isName = DnsName.isSubdomain(address) && !/^\d+$/.test(address.split('.').at(-1) ?? '');
  return Ipv4.isValid(address) || isName
    ? []
    : [patternFault(property, address, 'an IPv4 address such as 10.0.0.10, or a DNS name')];
}

function verifyFaults(options: HaproxyServerOptions, at: string): readonly ShapeFault[] {
  if (options.verify === undefined) {
    return [fault(HAPROXY.noVerify, `${at}.verify`, 'checks use TLS, and verify is not set')];
  }
  if (options.verify === 'none' || options['ca-file'] !== undefined) return [];
  return [fault(HAPROXY.noVerify, `${at}.ca-file`, 'the certificate is verified, and no CA is named')];
}

function hostFaults({ hdr }: HaproxyCheckRequest, at: string): readonly ShapeFault[] {
  if (hdr === undefined || Object.keys(hdr).some((name) => name.toLowerCase() === 'host')) return [];
  const more = { allowed: 'a header Host in addition to the others', fix: "add Host: 'kubernetes'" };
  return [fault(CORE.requiredField, `${at}.hdr.Host`, 'HTTP/1.1 needs the header Host', more)];
}
