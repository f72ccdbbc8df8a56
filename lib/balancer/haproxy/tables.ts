import { PLAIN_PATH_PATTERN, USER_NAME_PATTERN } from '../../core/schema/patterns';
import { either, flag, integer, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { NETWORK_FORM } from '../../core/values/ip';
import { LINE_PATTERN } from '../../systemd/directives';
import { NAME_PATTERN, PORT_RANGE, TIME_PATTERN, WORD_PATTERN } from '../patterns';
import type { HaproxyGlobal, HaproxyLog } from './global';
import type {
  HaproxyBackendOptions,
  HaproxyClientTimeouts,
  HaproxyForwardFor,
  HaproxyFrontendOptions,
  HaproxyOptions,
  HaproxyServerTimeouts,
  HaproxyTimeouts,
} from './options';
import type {
  HaproxyBackend,
  HaproxyDefaults,
  HaproxyFrontend,
  HaproxyMonitorFail,
  HaproxyProps,
  HaproxyStats,
} from './sections';
import type { HaproxyCheckRequest, HaproxyServer, HaproxyServerOptions } from './server';

const TIME = text(TIME_PATTERN);
const NAME = required(text(NAME_PATTERN));
// An haproxy line is limited to 2048 bytes.
const EXTRA = optional(list(text({ ...LINE_PATTERN, maxLength: 1024 })));
const COUNT = { min: 1, max: 1_000_000 };

const LOG = list(
  object<HaproxyLog>({
    target: required(text(WORD_PATTERN)),
    format: optional(oneOf(['local', 'rfc3164', 'rfc5424', 'priority', 'short', 'timed', 'iso', 'raw'])),
    facility: required(
      oneOf([
        ...(['kern', 'user', 'mail', 'daemon', 'auth', 'syslog', 'cron'] as const),
        ...(['local0', 'local1', 'local2', 'local3', 'local4', 'local5', 'local6', 'local7'] as const),
      ]),
    ),
    level: optional(oneOf(['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'])),
  }),
);

const GLOBAL = object<HaproxyGlobal>({
  log: optional(LOG),
  user: optional(text(USER_NAME_PATTERN)),
  group: optional(text(USER_NAME_PATTERN)),
  daemon: optional(flag()),
  maxconn: optional(integer(COUNT)),
  'hard-stop-after': optional(TIME),
  'spread-checks': optional(integer({ min: 0, max: 50, unit: '%' })),
  extra: EXTRA,
});

const CLIENT_TIMEOUTS = {
  client: optional(TIME),
  'client-fin': optional(TIME),
  'http-request': optional(TIME),
  'http-keep-alive': optional(TIME),
};
const SERVER_TIMEOUTS = {
  connect: optional(TIME),
  server: optional(TIME),
  'server-fin': optional(TIME),
  tunnel: optional(TIME),
  queue: optional(TIME),
  check: optional(TIME),
};

const FORWARD_FOR = optional(either(flag(), object<HaproxyForwardFor>({ except: optional(text(NETWORK_FORM)) })));
const FRONTEND_OPTIONS = {
  tcplog: optional(flag()),
  httplog: optional(flag()),
  dontlognull: optional(flag()),
  'dontlog-normal': optional(flag()),
  clitcpka: optional(flag()),
  'http-server-close': optional(flag()),
  forwardfor: FORWARD_FOR,
};
const BACKEND_OPTIONS = {
  redispatch: optional(either(flag(), integer({ min: 1, max: 100 }))),
  srvtcpka: optional(flag()),
  'ssl-hello-chk': optional(flag()),
  'http-server-close': optional(flag()),
  forwardfor: FORWARD_FOR,
};
/** The timeouts of all sections. */
export const TIMEOUTS = { ...CLIENT_TIMEOUTS, ...SERVER_TIMEOUTS };
/** The options of all sections. */
export const OPTIONS = { ...FRONTEND_OPTIONS, ...BACKEND_OPTIONS };

// A single word: haproxy would read a space as the end of the path.
const URI = text({
  pattern: /^\/[A-Za-z0-9_./:@%+=,?&-]*$/,
  form: 'a path that begins with a slash, without spaces and quotes, for example /livez',
  maxLength: 255,
});

const STATUS = integer({ min: 100, max: 599 });
const CHECK_REQUEST = object<HaproxyCheckRequest>({
  ssl: optional(flag()),
  sni: optional(text(WORD_PATTERN)),
  meth: optional(oneOf(['GET', 'HEAD', 'OPTIONS'])),
  uri: required(URI),
  hdr: optional(map(text(WORD_PATTERN), { pattern: /^[A-Za-z][A-Za-z0-9-]{0,63}$/, form: 'the name of a header' })),
  status: optional(either(STATUS, list(STATUS, { minItems: 1, unique: true }))),
  'error-status': optional(oneOf(['L7OKC', 'L7RSP', 'L7STS'])),
});

const SERVER_OPTIONS = {
  check: optional(flag()),
  inter: optional(TIME),
  fastinter: optional(TIME),
  downinter: optional(TIME),
  fall: optional(integer({ min: 1, max: 100 })),
  rise: optional(integer({ min: 1, max: 100 })),
  verify: optional(oneOf(['none', 'required'])),
  'ca-file': optional(text(PLAIN_PATH_PATTERN)),
  'tcp-ut': optional(TIME),
  observe: optional(oneOf(['layer4', 'layer7'])),
  'error-limit': optional(integer({ min: 1, max: 1000 })),
  'on-error': optional(oneOf(['fastinter', 'fail-check', 'sudden-death', 'mark-down'])),
  'on-marked-down': optional(oneOf(['shutdown-sessions'])),
  weight: optional(integer({ min: 0, max: 256 })),
  backup: optional(flag()),
};

const PROXY = {
  mode: optional(oneOf(['tcp', 'http'])),
  log: optional(either(oneOf(['global']), LOG)),
  extra: EXTRA,
};
const CLIENT_SIDE = {
  ...PROXY,
  'clitcpka-idle': optional(TIME),
  'clitcpka-intvl': optional(TIME),
  'clitcpka-cnt': optional(integer({ min: 1, max: 100 })),
  maxconn: optional(integer(COUNT)),
  default_backend: optional(text(NAME_PATTERN)),
  'monitor-uri': optional(URI),
};
const SERVER_SIDE = {
  ...PROXY,
  'srvtcpka-idle': optional(TIME),
  'srvtcpka-intvl': optional(TIME),
  'srvtcpka-cnt': optional(integer({ min: 1, max: 100 })),
  retries: optional(integer({ min: 0, max: 100 })),
  balance: optional(oneOf(['roundrobin', 'static-rr', 'leastconn', 'first', 'source', 'random'])),
  httpchk: optional(list(CHECK_REQUEST, { minItems: 1 })),
  'default-server': optional(object<HaproxyServerOptions>(SERVER_OPTIONS)),
};

const DEFAULTS = object<HaproxyDefaults>({
  ...CLIENT_SIDE,
  ...SERVER_SIDE,
  timeout: optional(object<HaproxyTimeouts>(TIMEOUTS)),
  option: optional(object<HaproxyOptions>(OPTIONS)),
});

const OCTET = '(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
const BIND = text({
  pattern: new RegExp(`^(?:\\*|${OCTET}(?:\\.${OCTET}){3})?:[1-9]\\d{0,4}$`),
  form: 'an IPv4 address, * or nothing, and a port, for example 127.0.0.1:8404 or :8443',
});

const FRONTEND = object<HaproxyFrontend>({
  name: NAME,
  bind: required(list(BIND, { minItems: 1, unique: true })),
  ...CLIENT_SIDE,
  timeout: optional(object<HaproxyClientTimeouts>(CLIENT_TIMEOUTS)),
  option: optional(object<HaproxyFrontendOptions>(FRONTEND_OPTIONS)),
  'monitor-fail': optional(
    object<HaproxyMonitorFail>({ nbsrv: required(text(NAME_PATTERN)), lt: required(integer({ min: 1, max: 1000 })) }),
  ),
});

const BACKEND = object<HaproxyBackend>({
  name: NAME,
  server: required(
    list(
      object<HaproxyServer>({
        name: NAME,
        address: required(text(WORD_PATTERN)),
        port: required(integer(PORT_RANGE)),
        ...SERVER_OPTIONS,
      }),
    ),
  ),
  ...SERVER_SIDE,
  timeout: optional(object<HaproxyServerTimeouts>(SERVER_TIMEOUTS)),
  option: optional(object<HaproxyBackendOptions>(BACKEND_OPTIONS)),
});

/** The schema of the statistics page. */
export const STATS = object<HaproxyStats>({ bind: optional(BIND), uri: optional(URI), refresh: optional(TIME) });

/** The schema of a whole configuration. */
export const PROPS = object<HaproxyProps>({
  global: optional(GLOBAL),
  defaults: optional(DEFAULTS),
  frontends: required(list(FRONTEND, { minItems: 1 })),
  backends: optional(list(BACKEND)),
  stats: optional(STATS),
});
