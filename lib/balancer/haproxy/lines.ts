import type { HaproxyGlobal, HaproxyLog } from './global';
import type { HaproxyForwardFor, HaproxyOptions } from './options';
import { withOptionsTurnedOff } from './options-turned-off';
import type { HaproxyCheckRequest, HaproxyServer, HaproxyServerOptions } from './server';
import type {
  HaproxyBackend,
  HaproxyDefaults,
  HaproxyFrontend,
  HaproxyMonitorFail,
  HaproxyProps,
  HaproxyStats,
} from './sections';

/** Writes the lines of one keyword. */
type Write<T> = (value: T, keyword: string) => readonly string[];

/** The keywords of a section in the order in which they are written. A keyword that is missing here does not compile. */
type Keywords<T> = { readonly [K in keyof Required<T>]: Write<Exclude<T[K], undefined>> };

type Scalar = string | number;

const one: Write<Scalar> = (value, keyword) => [`${keyword} ${value}`];
const bare: Write<boolean> = (value, keyword) => (value ? [keyword] : []);
const unlessOff: Write<boolean> = (value, keyword) => [value ? keyword : `no-${keyword}`];
const lines: Write<readonly string[]> = (value) => value;
const nothing: Write<unknown> = () => [];
const logs: Write<'global' | readonly HaproxyLog[]> = (value) =>
  value === 'global' ? ['log global'] : value.map((log) => `log ${logWords(log)}`);
const timeouts: Write<object> = (value) => Object.entries(value).map(([name, time]) => `timeout ${name} ${time}`);
const options: Write<HaproxyOptions> = (value) =>
  Object.entries(value as Readonly<Record<string, boolean | number | HaproxyForwardFor>>).map(optionLine);

const GLOBAL: Keywords<HaproxyGlobal> = {
  log: logs,
  user: one,
  group: one,
  daemon: bare,
  maxconn: one,
  'hard-stop-after': one,
  'spread-checks': one,
  extra: lines,
};

const DEFAULTS: Keywords<HaproxyDefaults> = {
  log: logs,
  mode: one,
  option: options,
  retries: one,
  'clitcpka-idle': one,
  'clitcpka-intvl': one,
  'clitcpka-cnt': one,
  'srvtcpka-idle': one,
  'srvtcpka-intvl': one,
  'srvtcpka-cnt': one,
  maxconn: one,
  timeout: timeouts,
  balance: one,
  httpchk: checks,
  'default-server': (value) => [`default-server ${serverWords(value).join(' ')}`],
  default_backend: one,
  'monitor-uri': one,
  extra: lines,
};

const FRONTEND: Keywords<HaproxyFrontend> = {
  name: nothing,
  bind: (value) => value.map((address) => `bind ${address}`),
  log: logs,
  mode: one,
  option: options,
  'clitcpka-idle': one,
  'clitcpka-intvl': one,
  'clitcpka-cnt': one,
  maxconn: one,
  timeout: timeouts,
  'monitor-uri': one,
  'monitor-fail': ({ nbsrv, lt }: HaproxyMonitorFail) => [`monitor fail if { nbsrv(${nbsrv}) lt ${lt} }`],
  default_backend: one,
  extra: lines,
};

const BACKEND: Keywords<HaproxyBackend> = {
  name: nothing,
  log: logs,
  mode: one,
  option: options,
  retries: one,
  balance: one,
  'srvtcpka-idle': one,
  'srvtcpka-intvl': one,
  'srvtcpka-cnt': one,
  timeout: timeouts,
  httpchk: checks,
  'default-server': (value) => [`default-server ${serverWords(value).join(' ')}`],
  extra: lines,
  server: (value) => value.map(serverLine),
};

export function configurationText(props: HaproxyProps): string {
  const { global, defaults, frontends, backends = [], stats } = withOptionsTurnedOff(props);
  return [
    ...(global === undefined ? [] : [renderSection('global', GLOBAL, global)]),
    ...(defaults === undefined ? [] : [renderSection('defaults', DEFAULTS, defaults)]),
    ...frontends.map((frontend) => renderSection(`frontend ${frontend.name}`, FRONTEND, frontend)),
    ...backends.map((backend) => renderSection(`backend ${backend.name}`, BACKEND, backend)),
    ...(stats === undefined ? [] : [statsSection(stats)]),
  ].join('\n');
}

/** The name of the frontend of the statistics page. */
export const STATS_NAME = 'stats';

/** The default address of the statistics page. */
export const STATS_BIND = '127.0.0.1:8405';

function statsSection({ bind = STATS_BIND, uri = '/stats', refresh }: HaproxyStats): string {
  const words = ['mode http', 'stats enable', `stats uri ${uri}`];
  if (refresh !== undefined) words.push(`stats refresh ${refresh}`);
  return sectionText(`frontend ${STATS_NAME}`, [`bind ${bind}`, ...words]);
}

function renderSection<T extends object>(header: string, keywords: Keywords<T>, value: T): string {
  const written = Object.entries(keywords).flatMap(([keyword, write]) => {
    const given = value[keyword as keyof T];
    return given === undefined ? [] : (write as Write<unknown>)(given, keyword);
  });
  return sectionText(header, written);
}

function sectionText(header: string, written: readonly string[]): string {
  return `${header}\n${written.map((line) => `    ${line}\n`).join('')}`;
}

function logWords({ target, format, facility, level }: HaproxyLog): string {
  const words = [target, ...(format === undefined ? [] : ['format', format]), facility];
  return [...words, ...(level === undefined ? [] : [level])].join(' ');
}

function optionLine([name, set]: readonly [string, boolean | number | HaproxyForwardFor]): string {
  if (set === false) return `no option ${name}`;
  if (typeof set === 'number') return `option ${name} ${set}`;
  const except = typeof set === 'object' && set.except !== undefined ? ` except ${set.except}` : '';
  return `option ${name}${except}`;
}

/** Each request after the first needs its own `connect` line. The first needs one only if it uses TLS. */
function checks(requests: readonly HaproxyCheckRequest[]): readonly string[] {
  const connects = requests.length > 1 || requests.some(({ ssl, sni }) => ssl === true || sni !== undefined);
  return [
    'option httpchk',
    ...requests.flatMap((request) => [
      ...(connects ? [connectLine(request)] : []),
      sendLine(request),
      `http-check expect status ${[request.status ?? 200].flat().join()}${errorStatus(request)}`,
    ]),
  ];
}

function connectLine({ ssl, sni }: HaproxyCheckRequest): string {
  return `http-check connect${ssl === true ? ' ssl' : ''}${sni === undefined ? '' : ` sni ${sni}`}`;
}

function sendLine({ meth = 'GET', uri, hdr }: HaproxyCheckRequest): string {
  const headers = Object.entries(hdr ?? {}).map(([name, value]) => ` hdr ${name} ${value}`);
  return `http-check send meth ${meth} uri ${uri}${headers.length > 0 ? ' ver HTTP/1.1' : ''}${headers.join('')}`;
}

function errorStatus(request: HaproxyCheckRequest): string {
  return request['error-status'] === undefined ? '' : ` error-status ${request['error-status']}`;
}

const SERVER_WORDS: Keywords<HaproxyServerOptions> = {
  check: unlessOff,
  inter: one,
  fastinter: one,
  downinter: one,
  fall: one,
  rise: one,
  verify: one,
  'ca-file': one,
  'tcp-ut': one,
  observe: one,
  'error-limit': one,
  'on-error': one,
  'on-marked-down': one,
  weight: one,
  backup: unlessOff,
};

function serverWords(server: HaproxyServerOptions): readonly string[] {
  return Object.entries(SERVER_WORDS).flatMap(([keyword, write]) => {
    const given = server[keyword as keyof HaproxyServerOptions];
    return given === undefined ? [] : (write as Write<unknown>)(given, keyword);
  });
}

function serverLine(server: HaproxyServer): string {
  return ['server', server.name, `${server.address}:${server.port}`, ...serverWords(server)].join(' ');
}
