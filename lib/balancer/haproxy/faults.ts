import type { ShapeFault } from '../../core/errors/diagnostic';
import { fault } from '../../core/errors/diagnostic';
import { HAPROXY, BALANCER } from '../codes';
import { extraLineFaults, keywordOf } from '../extra-lines';
import { milliseconds } from '../patterns';
import { STATS_BIND, STATS_NAME } from './lines';
import type { HaproxyOptions, HaproxyTimeouts } from './options';
import type { HaproxyBackend, HaproxyDefaults, HaproxyFrontend, HaproxyProps, HaproxyProxy } from './sections';
import { serverFaults } from './server-faults';
import { OPTIONS, TIMEOUTS } from './tables';

type Mode = 'tcp' | 'http';

/** A section of either type. */
type Section = HaproxyProxy & { readonly option?: HaproxyOptions; readonly timeout?: HaproxyTimeouts };

const SHORTEST_TUNNEL_MINUTES = 10;
const HTTP_OPTIONS = ['forwardfor', 'httplog', 'http-server-close'] as const;
const CHECKS = ['httpchk', 'ssl-hello-chk', 'tcp-check', 'smtpchk', 'ldap-check', 'mysql-check', 'pgsql-check'];
const OTHER_CHECKS = ['redis-check', 'spop-check', 'external-check'];
const CHECK_OPTIONS = [...CHECKS, ...OTHER_CHECKS].map((name) => `option ${name}`);

/** The faults of a configuration that no table can express. */
export function configurationFaults(props: HaproxyProps): readonly ShapeFault[] {
  const { defaults = {}, frontends, backends = [] } = props;
  return [
    ...extraFaults(props),
    ...nameFaults(frontends, 'frontends', props.stats === undefined ? [] : [STATS_NAME]),
    ...nameFaults(backends, 'backends', []),
    ...bindFaults(props),
    ...checkOptionFaults(defaults, 'defaults'),
    ...frontends.flatMap((frontend, i) => frontendFaults(frontend, `frontends[${i}]`, defaults, backends)),
    ...backends.flatMap((backend, i) => backendFaults(backend, `backends[${i}]`, defaults)),
    ...connectionFaults(props),
    ...logFaults(props),
  ];
}

// What the model writes by itself, by section.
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

function extraFaults({ global, defaults, frontends, backends = [] }: HaproxyProps): readonly ShapeFault[] {
  return [
    ...extraLineFaults(global?.extra, WRITTEN.global, 'global'),
    ...extraLineFaults(defaults?.extra, WRITTEN.defaults, 'defaults'),
    ...frontends.flatMap(({ extra }, i) => extraLineFaults(extra, WRITTEN.frontend, `frontends[${i}]`)),
    ...backends.flatMap(({ extra }, i) => extraLineFaults(extra, WRITTEN.backend, `backends[${i}]`)),
  ];
}

function nameFaults(
  sections: readonly { readonly name: string }[],
  property: string,
  taken: readonly string[],
): readonly ShapeFault[] {
  const names = new Set(taken);
  return sections.flatMap(({ name }, i) => {
    if (names.has(name)) {
      return [fault(HAPROXY.repeatedName, `${property}[${i}].name`, `the name ${name} is taken`, { given: name })];
    }
    names.add(name);
    return [];
  });
}

function bindFaults({ frontends, stats }: HaproxyProps): readonly ShapeFault[] {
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
    if (Number(port) > 65_535) return [fault(HAPROXY.sharedBind, property, `there is no port ${port}`, more)];
    const other = others.find((taken) => taken.address === own || taken.address === '*' || own === '*');
    return other === undefined ? [] : [fault(HAPROXY.sharedBind, property, `${other.at} has the port already`, more)];
  });
}

/** A section has one check; the one in the defaults is for those that have none. */
function checkOptionFaults(section: HaproxyBackend | HaproxyDefaults, property: string): readonly ShapeFault[] {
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
  return [fault(HAPROXY.replacedCheck, property, message, { given: given.join(', '), allowed: 'one check' })];
}

function frontendFaults(
  frontend: HaproxyFrontend,
  at: string,
  defaults: HaproxyDefaults,
  backends: readonly HaproxyBackend[],
): readonly ShapeFault[] {
  const mode = modeOf(frontend, defaults);
  const target = frontend.default_backend ?? defaults.default_backend;
  const property = `${at}.default_backend`;
  const found = backends.find(({ name }) => name === target);
  const allowed = backends.map(({ name }) => name).join(', ') || 'none: there is no backend';
  const faults = [
    ...httpOptionFaults(frontend, at, defaults, mode),
    ...timeoutFaults(frontend, at, defaults, ['client']),
  ];
  if (target !== undefined && found === undefined) {
    faults.push(fault(HAPROXY.unknownBackend, property, `there is no backend ${target}`, { given: target, allowed }));
  } else if (found !== undefined && modeOf(found, defaults) !== mode) {
    const message = `the mode of the frontend is ${mode}, that of the backend ${modeOf(found, defaults)}`;
    faults.push(fault(HAPROXY.otherMode, property, message, { given: found.name }));
  }
  const watched = frontend['monitor-fail']?.nbsrv;
  if (watched !== undefined && !backends.some(({ name }) => name === watched)) {
    const more = { given: watched, allowed };
    faults.push(fault(HAPROXY.unknownBackend, `${at}.monitor-fail.nbsrv`, `there is no backend ${watched}`, more));
  }
  if (frontend['monitor-uri'] !== undefined && mode === 'tcp') {
    faults.push(
      fault(HAPROXY.httpOptionInTcp, `${at}.monitor-uri`, 'monitor-uri needs HTTP mode', { fix: "set mode: 'http'" }),
    );
  }
  return faults;
}

function backendFaults(backend: HaproxyBackend, at: string, defaults: HaproxyDefaults): readonly ShapeFault[] {
  const mode = modeOf(backend, defaults);
  return [
    ...(backend.server.length > 0 ? [] : [fault(BALANCER.noServers, `${at}.server`, 'the backend has no servers')]),
    ...nameFaults(backend.server, `${at}.server`, []),
    ...checkOptionFaults(backend, at),
    ...httpOptionFaults(backend, at, defaults, mode),
    ...timeoutFaults(backend, at, defaults, ['connect', 'server']),
    ...(mode === 'tcp' ? tunnelFaults(backend, at, defaults) : []),
    ...serverFaults(backend, at, defaults),
  ];
}

function modeOf(section: HaproxyProxy, defaults: HaproxyDefaults): Mode {
  return section.mode ?? defaults.mode ?? 'tcp';
}

function httpOptionFaults(section: Section, at: string, defaults: HaproxyDefaults, mode: Mode): readonly ShapeFault[] {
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
      return [fault(HAPROXY.httpOptionInTcp, `${at}.option.${name}`, `${name} needs HTTP mode`, more)];
    }
    return [fault(HAPROXY.httpOptionInTcp, `${at}.option.${name}`, `${name} needs HTTP mode`, { given: 'mode tcp' })];
  });
}

function timeoutFaults(
  section: Section,
  at: string,
  defaults: HaproxyDefaults,
  names: readonly ('client' | 'connect' | 'server')[],
): ShapeFault[] {
  return names
    .filter((name) => section.timeout?.[name] === undefined && defaults.timeout?.[name] === undefined)
    .map((name) => fault(HAPROXY.noTimeout, `${at}.timeout.${name}`, `there is no timeout ${name}`));
}

function tunnelFaults(backend: HaproxyBackend, at: string, { timeout = {} }: HaproxyDefaults): readonly ShapeFault[] {
  const tunnel = backend.timeout?.tunnel ?? timeout.tunnel;
  const silent = [timeout.client, backend.timeout?.server ?? timeout.server];
  const shortest = (tunnel === undefined ? silent : [tunnel])
    .filter((time) => time !== undefined)
    .sort((a, b) => milliseconds(a) - milliseconds(b))[0];
  if (shortest === undefined || milliseconds(shortest) >= milliseconds(`${SHORTEST_TUNNEL_MINUTES}m`)) return [];
  const message = `idle connections are closed after ${shortest}`;
  const given = tunnel === undefined ? `no tunnel timeout, and ${shortest}` : shortest;
  const more = { given, allowed: `${SHORTEST_TUNNEL_MINUTES}m or more` };
  return [fault(HAPROXY.shortTunnel, `${at}.timeout.tunnel`, message, more)];
}

function connectionFaults({ global, defaults, frontends }: HaproxyProps): readonly ShapeFault[] {
  const limit = global?.maxconn;
  if (limit === undefined) return [];
  return frontends.flatMap((frontend, i) => {
    const maxconn = frontend.maxconn ?? defaults?.maxconn;
    if (maxconn === undefined || maxconn <= limit) return [];
    const more = { given: String(maxconn), allowed: `at most ${limit}, the maxconn of global` };
    return [fault(HAPROXY.fewConnections, `frontends[${i}].maxconn`, 'the limit is above that of the process', more)];
  });
}

function logFaults({ global, defaults = {}, frontends }: HaproxyProps): readonly ShapeFault[] {
  return frontends.flatMap(({ option = {}, log = defaults.log }, i) => {
    const format = (['tcplog', 'httplog'] as const).find((name) => option[name] ?? defaults.option?.[name]);
    const targets = log === 'global' ? global?.log : log;
    if (format === undefined || (targets !== undefined && targets.length > 0)) return [];
    const message = log === 'global' ? 'it logs to global, which has no log' : 'it has no log';
    return [fault(HAPROXY.noLog, `frontends[${i}].option.${format}`, message)];
  });
}
