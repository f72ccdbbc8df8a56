import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { patternProblem, problem } from '../../core/errors/diagnostic';
import { DnsName } from '../../core/values/dns-name';
import { Ipv4 } from '../../core/values/ip';
import { HAPROXY } from '../codes';
import type { HaproxyBackend, HaproxyDefaults } from './sections';
import type { HaproxyCheckRequest, HaproxyServerOptions } from './server';

/** Validates the servers of a backend and their health checks. */
export function validateServer(backend: HaproxyBackend, at: string, defaults: HaproxyDefaults): readonly Diagnostic[] {
  const requests = backend.httpchk ?? defaults.httpchk ?? [];
  const byTls = requests.some(({ ssl }) => ssl === true);
  return [
    ...backend.server.flatMap((server, i) => {
      const place = `${at}.server[${i}]`;
      return [
        ...validateAddress(server.address, `${place}.address`),
        ...(byTls ? validateVerify(effectiveOptions(server, backend, defaults), place) : []),
      ];
    }),
    ...(backend.httpchk ?? []).flatMap((request, i) => validateHost(request, `${at}.httpchk[${i}]`)),
  ];
}

/** The options of a server together with those that it inherits. */
export function effectiveOptions(
  server: HaproxyServerOptions,
  backend: HaproxyBackend,
  defaults: HaproxyDefaults,
): HaproxyServerOptions {
  return { ...defaults['default-server'], ...backend['default-server'], ...server };
}

function validateAddress(address: string, property: string): readonly Diagnostic[] {
  // Four numbers that are not a valid address would be looked up as a name, which fails.
  const isName = DnsName.isSubdomain(address) && !/^\d+$/.test(address.split('.').at(-1) ?? '');
  return Ipv4.isValid(address) || isName
    ? []
    : [patternProblem(property, address, 'an IPv4 address such as 10.0.0.10, or a DNS name')];
}

function validateVerify(options: HaproxyServerOptions, at: string): readonly Diagnostic[] {
  if (options.verify === undefined) {
    return [problem(HAPROXY.noVerify, `${at}.verify`, 'checks use TLS, but verify is not set')];
  }
  if (options.verify === 'none' || options['ca-file'] !== undefined) return [];
  return [problem(HAPROXY.noVerify, `${at}.ca-file`, 'the certificate is verified, but ca-file is not set')];
}

function validateHost({ hdr }: HaproxyCheckRequest, at: string): readonly Diagnostic[] {
  if (hdr === undefined || Object.keys(hdr).some((name) => name.toLowerCase() === 'host')) return [];
  const more = { allowed: 'a header Host in addition to the others', fix: "add Host: 'kubernetes'" };
  return [problem(CORE.requiredField, `${at}.hdr.Host`, 'the Host header is missing, which HTTP/1.1 requires', more)];
}
