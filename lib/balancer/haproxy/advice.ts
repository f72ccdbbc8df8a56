import type { FindingDetails } from '../../core/errors/error';
import type { FindingType } from '../../core/errors/finding-type';
import { HAPROXY } from '../codes';
import { CHECK_OPTIONS, keywordOf } from '../extra-lines';
import { isApiBackend, TLS_PORTS } from './api-backend';
import { STATS_BIND, STATS_NAME } from './lines';
import type { HaproxyBackend, HaproxyDefaults, HaproxyProps } from './sections';
import { effectiveOptions } from './validate-server';

/** Advice about a configuration, reported where the configuration is used. */
export interface BalancerAdvice {
  readonly type: FindingType;
  readonly details: FindingDetails;
}

// A check with another protocol is assumed to be deliberate.
const HTTP_CHECKS = ['option httpchk', 'option tcp-check', 'option external-check'];

/** Returns advice about a configuration that haproxy, or some of its versions, accepts. */
export function configurationAdvice(props: HaproxyProps): readonly BalancerAdvice[] {
  const { defaults = {}, backends = [] } = props;
  return [
    ...nameAdvice(props),
    ...[checkAdvice, plainCheckAdvice].flatMap((advise) =>
      backends.flatMap((backend, i) =>
        servesApi(backend, defaults) ? advise(backend, `backends[${i}]`, defaults) : [],
      ),
    ),
    ...statsAdvice(props),
  ];
}

/** Whether the servers of a backend are Kubernetes API servers. */
export function servesApi(backend: HaproxyBackend, defaults: HaproxyDefaults): boolean {
  const checks = [...(requestsOf(backend, defaults) ?? []).map(({ uri }) => uri), ...(backend.extra ?? [])];
  return isApiBackend(
    backend.name,
    backend.server.map(({ port }) => port),
    checks,
  );
}

/** The requests in force. A check of the backend replaces the one in `defaults`. */
function requestsOf(backend: HaproxyBackend, defaults: HaproxyDefaults): HaproxyBackend['httpchk'] {
  return backend.httpchk ?? (hasOtherCheck(backend) ? undefined : defaults.httpchk);
}

function hasOtherCheck({ option, extra = [] }: HaproxyBackend): boolean {
  return option?.['ssl-hello-chk'] === true || extra.some((line) => CHECK_OPTIONS.includes(keywordOf(line)));
}

function nameAdvice({ frontends, backends = [], stats }: HaproxyProps): readonly BalancerAdvice[] {
  const names = new Set([...frontends.map(({ name }) => name), ...(stats === undefined ? [] : [STATS_NAME])]);
  return backends.flatMap(({ name }, i) => {
    if (!names.has(name)) return [];
    const details = {
      message: `the name ${name} is also used by a frontend, which haproxy 3.3 and later rejects`,
      property: `backends[${i}].name`,
      given: name,
    };
    return [{ type: HAPROXY.sharedName, details }];
  });
}

function checkAdvice(backend: HaproxyBackend, property: string, defaults: HaproxyDefaults): readonly BalancerAdvice[] {
  const requests = requestsOf(backend, defaults);
  const servers = backend.server.map((server) => effectiveOptions(server, backend, defaults));
  const extra = [...(backend.extra ?? []), ...(defaults.extra ?? [])].map(keywordOf);
  const isBlind = requests === undefined && !extra.some((keyword) => HTTP_CHECKS.includes(keyword));
  if (isBlind || servers.some(({ check }) => check !== true)) {
    const message = isBlind
      ? `the servers of ${backend.name} are checked without a request, so a failing API server stays in rotation`
      : `not every server of ${backend.name} is checked`;
    return [{ type: HAPROXY.blindCheck, details: { message, property } }];
  }
  const isByTls = requests?.some(({ ssl }) => ssl === true) === true;
  if (!isByTls || !servers.some(({ verify }) => verify === 'none')) return [];
  const message = `checks of ${backend.name} do not verify certificates`;
  return [{ type: HAPROXY.unverifiedChecks, details: { message, property } }];
}

function plainCheckAdvice(
  backend: HaproxyBackend,
  property: string,
  defaults: HaproxyDefaults,
): readonly BalancerAdvice[] {
  const requests = requestsOf(backend, defaults);
  const plain =
    requests === undefined
      ? plainExtraCheck([...(hasOtherCheck(backend) ? [] : (defaults.extra ?? [])), ...(backend.extra ?? [])])
      : requests.find(({ ssl, status }) => ssl !== true && ![status].flat().includes(400))?.uri;
  const server = backend.server.find(
    (one) => TLS_PORTS.includes(one.port) && effectiveOptions(one, backend, defaults).check === true,
  );
  if (plain === undefined || server === undefined) return [];
  const message = `checks of ${backend.name} connect to port ${server.port} without TLS`;
  return [{ type: HAPROXY.plainCheck, details: { message, property, given: plain } }];
}

/**
 * The extra line that enables HTTP checks. Undefined if another line sets TLS or a different port for the checks, or
 * expects them to be rejected.
 */
function plainExtraCheck(lines: readonly string[]): string | undefined {
  if (lines.some((line) => /^\s*http-check\s+(?:connect\s.*\b(?:ssl|port)|expect\s.*\b400)\b/.test(line)))
    return undefined;
  const last = lines.findLast((line) => CHECK_OPTIONS.includes(keywordOf(line)));
  return last !== undefined && keywordOf(last) === 'option httpchk' ? last : undefined;
}

function statsAdvice({ stats }: HaproxyProps): readonly BalancerAdvice[] {
  const bind = stats?.bind ?? STATS_BIND;
  if (bind.startsWith('127.')) return [];
  const details = {
    message: 'the statistics page listens on a non-loopback address',
    property: 'stats.bind',
    given: bind,
  };
  return [{ type: HAPROXY.statsExposed, details }];
}
