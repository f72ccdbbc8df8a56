import type { FindingDetails } from '../../core/errors/error';
import type { FindingType } from '../../core/errors/finding-type';
import { HAPROXY } from '../codes';
import { keywordOf } from '../extra-lines';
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
    ...backends.flatMap((backend, i) => checkAdvice(backend, `backends[${i}]`, defaults)),
    ...backends.flatMap((backend, i) => plainCheckAdvice(backend, `backends[${i}]`, defaults)),
    ...statsAdvice(props),
  ];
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
  const requests = backend.httpchk ?? defaults.httpchk;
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

/** The ports on which API servers, and the balancers in front of them, usually listen. */
const TLS_PORTS = [443, 6443, 8443];

function plainCheckAdvice(
  backend: HaproxyBackend,
  property: string,
  defaults: HaproxyDefaults,
): readonly BalancerAdvice[] {
  const requests = backend.httpchk ?? defaults.httpchk;
  const plain =
    requests === undefined
      ? plainExtraCheck([...(backend.extra ?? []), ...(defaults.extra ?? [])])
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
  return lines.find((line) => /^\s*option\s+httpchk\b/.test(line));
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
