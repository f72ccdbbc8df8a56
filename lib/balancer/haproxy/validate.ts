import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { BALANCER, HAPROXY } from '../codes';
import { CHECK_OPTIONS, keywordOf, validateExtraLine } from '../extra-lines';
import { toMilliseconds } from '../patterns';
import { STATS_BIND, STATS_NAME } from './lines';
import type { HaproxyOptions, HaproxyTimeouts } from './options';
import type { HaproxyBackend, HaproxyDefaults, HaproxyFrontend, HaproxyProps, HaproxyProxy } from './sections';
import { OPTIONS, TIMEOUTS } from './tables';
import { validateServer } from './validate-server';

type Mode = 'tcp' | 'http';

/** A section of either type. */
type Section = HaproxyProxy & { readonly option?: HaproxyOptions; readonly timeout?: HaproxyTimeouts };

const SHORTEST_TUNNEL_MINUTES = 10;
const HTTP_OPTIONS = ['forwardfor', 'httplog', 'http-server-close'] as const;

/** Runs the checks of a configuration that a schema cannot express. */
export function validateConfiguration(props: HaproxyProps): readonly Diagnostic[] {
  const { defaults = {}, frontends, backends = [] } = props;
  return [
    ...validateExtra(props),
    ...validateName(frontends, 'frontends', props.stats === undefined ? [] : [STATS_NAME]),
    ...validateName(backends, 'backends', []),
    ...validateBind(props),
    ...validateCheckOption(defaults, 'defaults'),
    ...frontends.flatMap((frontend, i) => validateFrontend(frontend, `frontends[${i}]`, defaults, backends)),
    ...backends.flatMap((backend, i) => validateBackend(backend, `backends[${i}]`, defaults)),
    ...validateConnection(props),
    ...validateLog(props),
  ];
}

// The keywords that the model itself writes, by section.
const OF_EVERY_PROXY = [
  ...Object.keys(TIMEOUTS).map((name) => `timeout ${name}`),
  ...Object.keys(OPTIONS).map((name) => `option ${name}`),
  ...['cli', 'srv'].flatMap((side) => ['idle', 'intvl', 'cnt'].map((what) => `${side}tcpka-${what}`)),
];
const OF_CLIENTS = ['log', 'mode', 'maxconn', 'default_backend', 'monitor-uri', 'monitor fail', 'bind'];
const OF_SERVERS = ['log', 'mode', 'retries', 'balance', 'server', 'default-server'];
const WRITTEN = {
  global: ['log', 'user', 'group', 'daemon', 'maxconn', 'hard-stop-after', 'spread-checks'],
  defaults: [...OF_CLIENTS, ...OF_SERVERS, ...OF_EVERY_PROXY],
  frontend: [...OF_CLIENTS, ...OF_EVERY_PROXY],
  backend: [...OF_SERVERS, ...OF_EVERY_PROXY],
};

function validateExtra({ global, defaults, frontends, backends = [] }: HaproxyProps): readonly Diagnostic[] {
  return [
    ...validateExtraLine(global?.extra, WRITTEN.global, 'global'),
    ...validateExtraLine(defaults?.extra, WRITTEN.defaults, 'defaults'),
    ...frontends.flatMap(({ extra }, i) => validateExtraLine(extra, WRITTEN.frontend, `frontends[${i}]`)),
    ...backends.flatMap(({ extra }, i) => validateExtraLine(extra, WRITTEN.backend, `backends[${i}]`)),
  ];
}

function validateName(
  sections: readonly { readonly name: string }[],
  property: string,
  taken: readonly string[],
): readonly Diagnostic[] {
  const names = new Set(taken);
  return sections.flatMap(({ name }, i) => {
    if (names.has(name)) {
      return [problem(HAPROXY.repeatedName, `${property}[${i}].name`, `the name ${name} is taken`, { given: name })];
    }
    names.add(name);
    return [];
  });
}

function validateBind({ frontends, stats }: HaproxyProps): readonly Diagnostic[] {
  const binds = [
    ...frontends.flatMap(({ bind }, i) => bind.map((at, j) => ({ at, property: `frontends[${i}].bind[${j}]` }))),
    ...(stats === undefined ? [] : [{ at: stats.bind ?? STATS_BIND, property: 'stats.bind' }]),
  ];
  const seen = new Map<string, { readonly address: string; readonly at: string }[]>();
  return binds.flatMap(({ at, property }) => {
    const [address = '', port = ''] = at.split(':');
    const own = address === '' || address === '0.0.0.0' ? '*' : address;
    const others = seen.get(port) ?? [];
    seen.set(port, [...others, { address: own, at }]);
    const more = { given: at };
    if (Number(port) > 65_535)
      return [problem(HAPROXY.sharedBind, property, `there is no port ${port}: the highest is 65535`, more)];
    const other = others.find((taken) => taken.address === own || taken.address === '*' || own === '*');
    return other === undefined
      ? []
      : [problem(HAPROXY.sharedBind, property, `the port is already used by ${other.at}`, more)];
  });
}

/** A section has one check. The check in `defaults` applies to sections without their own. */
function validateCheckOption(section: HaproxyBackend | HaproxyDefaults, property: string): readonly Diagnostic[] {
  const extra = (section.extra ?? []).filter((line) => {
    const keyword = keywordOf(line);
    return CHECK_OPTIONS.includes(keyword) && !line.trim().startsWith('no ');
  });
  const given = [
    ...(section.httpchk === undefined ? [] : ['httpchk']),
    ...(section.option?.['ssl-hello-chk'] === true ? ['option ssl-hello-chk'] : []),
    ...extra,
  ];
  if (given.length < 2) return [];
  const message = `${given.at(-1)} replaces ${given.slice(0, -1).join(' and ')}`;
  return [problem(HAPROXY.replacedCheck, property, message, { given: given.join(', '), allowed: 'one check' })];
}

function validateFrontend(
  frontend: HaproxyFrontend,
  at: string,
  defaults: HaproxyDefaults,
  backends: readonly HaproxyBackend[],
): readonly Diagnostic[] {
  const mode = modeOf(frontend, defaults);
  const target = frontend.default_backend ?? defaults.default_backend;
  const property = `${at}.default_backend`;
  const found = backends.find(({ name }) => name === target);
  const allowed = backends.map(({ name }) => name).join(', ') || 'none: there is no backend';
  const problems = [
    ...validateHttpOption(frontend, at, defaults, mode),
    ...validateTimeout(frontend, at, defaults, ['client']),
  ];
  if (target !== undefined && found === undefined) {
    problems.push(
      problem(HAPROXY.unknownBackend, property, `there is no backend ${target}`, { given: target, allowed }),
    );
  } else if (found !== undefined && modeOf(found, defaults) !== mode) {
    const message = `the frontend has mode ${mode}, but its backend has mode ${modeOf(found, defaults)}`;
    problems.push(problem(HAPROXY.otherMode, property, message, { given: found.name }));
  }
  const watched = frontend['monitor-fail']?.nbsrv;
  if (watched !== undefined && !backends.some(({ name }) => name === watched)) {
    const more = { given: watched, allowed };
    problems.push(problem(HAPROXY.unknownBackend, `${at}.monitor-fail.nbsrv`, `there is no backend ${watched}`, more));
  }
  if (frontend['monitor-uri'] !== undefined && mode === 'tcp') {
    problems.push(
      problem(HAPROXY.httpOptionInTcp, `${at}.monitor-uri`, 'monitor-uri needs HTTP mode', { fix: "set mode: 'http'" }),
    );
  }
  return problems;
}

function validateBackend(backend: HaproxyBackend, at: string, defaults: HaproxyDefaults): readonly Diagnostic[] {
  const mode = modeOf(backend, defaults);
  return [
    ...(backend.server.length > 0 ? [] : [problem(BALANCER.noServers, `${at}.server`, 'the backend has no servers')]),
    ...validateName(backend.server, `${at}.server`, []),
    ...validateCheckOption(backend, at),
    ...validateHttpOption(backend, at, defaults, mode),
    ...validateTimeout(backend, at, defaults, ['connect', 'server']),
    ...(mode === 'tcp' ? validateTunnel(backend, at, defaults) : []),
    ...validateServer(backend, at, defaults),
  ];
}

function modeOf(section: HaproxyProxy, defaults: HaproxyDefaults): Mode {
  return section.mode ?? defaults.mode ?? 'tcp';
}

function validateHttpOption(
  section: Section,
  at: string,
  defaults: HaproxyDefaults,
  mode: Mode,
): readonly Diagnostic[] {
  if (mode === 'http') return [];
  return HTTP_OPTIONS.flatMap((name) => {
    const own = section.option?.[name];
    // A frontend that logs connections does not log requests.
    const overridden = own !== undefined || (name === 'httplog' && section.option?.tcplog === true);
    const isServerSide = 'server' in section;
    const inherited = overridden || (name === 'httplog' && isServerSide) ? undefined : defaults.option?.[name];
    if (own === undefined || own === false) {
      if (inherited === undefined || inherited === false) return [];
      const more = {
        given: `mode tcp, and ${name} in the defaults`,
        fix: `leave it out of the defaults, or set ${name}: false here`,
      };
      return [problem(HAPROXY.httpOptionInTcp, `${at}.option.${name}`, `${name} needs HTTP mode`, more)];
    }
    return [problem(HAPROXY.httpOptionInTcp, `${at}.option.${name}`, `${name} needs HTTP mode`, { given: 'mode tcp' })];
  });
}

function validateTimeout(
  section: Section,
  at: string,
  defaults: HaproxyDefaults,
  names: readonly ('client' | 'connect' | 'server')[],
): Diagnostic[] {
  return names
    .filter((name) => section.timeout?.[name] === undefined && defaults.timeout?.[name] === undefined)
    .map((name) =>
      problem(
        HAPROXY.noTimeout,
        `${at}.timeout.${name}`,
        `there is no timeout ${name} in this section or in the defaults`,
      ),
    );
}

function validateTunnel(backend: HaproxyBackend, at: string, { timeout = {} }: HaproxyDefaults): readonly Diagnostic[] {
  const tunnel = backend.timeout?.tunnel ?? timeout.tunnel;
  const silent = [timeout.client, backend.timeout?.server ?? timeout.server];
  const shortest = (tunnel === undefined ? silent : [tunnel])
    .filter((time) => time !== undefined)
    .sort((a, b) => toMilliseconds(a) - toMilliseconds(b))[0];
  if (shortest === undefined || toMilliseconds(shortest) >= toMilliseconds(`${SHORTEST_TUNNEL_MINUTES}m`)) return [];
  const message = `idle connections are closed after ${shortest}`;
  const given = tunnel === undefined ? `no tunnel timeout, and ${shortest}` : shortest;
  const more = { given, allowed: `${SHORTEST_TUNNEL_MINUTES}m or more` };
  return [problem(HAPROXY.shortTunnel, `${at}.timeout.tunnel`, message, more)];
}

function validateConnection({ global, defaults, frontends }: HaproxyProps): readonly Diagnostic[] {
  const limit = global?.maxconn;
  if (limit === undefined) return [];
  return frontends.flatMap((frontend, i) => {
    const maxconn = frontend.maxconn ?? defaults?.maxconn;
    if (maxconn === undefined || maxconn <= limit) return [];
    const more = { given: String(maxconn), allowed: `at most ${limit}, the maxconn of global` };
    return [
      problem(
        HAPROXY.fewConnections,
        `frontends[${i}].maxconn`,
        'the maxconn of the frontend exceeds the global maxconn',
        more,
      ),
    ];
  });
}

function validateLog({ global, defaults = {}, frontends }: HaproxyProps): readonly Diagnostic[] {
  return frontends.flatMap(({ option = {}, log = defaults.log }, i) => {
    const format = (['tcplog', 'httplog'] as const).find((name) => option[name] ?? defaults.option?.[name]);
    const targets = log === 'global' ? global?.log : log;
    if (format === undefined || (targets !== undefined && targets.length > 0)) return [];
    const message = log === 'global' ? 'the frontend logs to global, which has no log' : 'it has no log';
    return [problem(HAPROXY.noLog, `frontends[${i}].option.${format}`, message)];
  });
}
