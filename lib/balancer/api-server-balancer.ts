import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { PLAIN_PATH_PATTERN } from '../core/schema/patterns';
import { checkProps } from '../core/schema/props';
import { integer, list, object, oneOf, optional, required, text } from '../core/schema/schema';
import { IPV4_FORM } from '../core/values/ip';
import { BALANCER } from './codes';
import { Haproxy } from './haproxy/haproxy';
import type { HaproxyProps, HaproxyStats } from './haproxy/sections';
import type { HaproxyCheckRequest, HaproxyServerOptions } from './haproxy/server';
import { STATS } from './haproxy/tables';
import { markOwnProps } from './own-props';
import { NAME_PATTERN, PORT_RANGE, WORD_PATTERN } from './patterns';

/** An API server behind a load balancer. */
export interface ApiServer {
  /** Name of the server in logs and statistics: use the name of its host. */
  readonly name: string;
  /** IPv4 address or DNS name of the server. */
  readonly address: string;
  /**
   * Port of the API server.
   *
   * @default 6443
   */
  readonly port?: number;
}

/** Props of `ApiServerBalancer`. */
export interface ApiServerBalancerProps {
  /** The API servers. */
  readonly servers: readonly ApiServer[];
  /** The port for clients. On a master it must not be the port of the API server. */
  readonly port: number;
  /**
   * The address on which haproxy listens: an IPv4 address of the host, or `*` for all.
   *
   * @default - all
   */
  readonly bind?: string;
  /**
   * The port of the health page, http://127.0.0.1:8404/healthz. It returns 200 while at least one API server is
   * healthy. keepalived checks it.
   *
   * @default 8404
   */
  readonly healthPort?: number;
  /**
   * The cluster's CA file on the host, for example /etc/kubernetes/pki/ca.crt. Health checks verify the API servers
   * with it. It must exist when haproxy starts.
   *
   * @default - checks do not verify certificates, with a warning
   */
  readonly ca?: string;
  /**
   * The statistics page.
   *
   * @default - none
   */
  readonly stats?: HaproxyStats;
  /**
   * The maximum number of connections. Each API client holds a few.
   *
   * @default 4000
   */
  readonly maxConnections?: number;
  /**
   * Where to log: standard output for the journal, or the syslog socket.
   *
   * @default stdout
   */
  readonly log?: 'stdout' | 'syslog';
}

/** The default API server port. */
export const API_SERVER_PORT = 6443;
/** The default port of the health page. */
export const HEALTH_PORT = 8404;

const PROPS = object<ApiServerBalancerProps>({
  servers: required(
    list(
      object<ApiServer>({
        name: required(text(NAME_PATTERN)),
        address: required(text(WORD_PATTERN)),
        port: optional(integer(PORT_RANGE)),
      }),
    ),
  ),
  port: required(integer(PORT_RANGE)),
  bind: optional(
    text({ pattern: new RegExp(`^\\*$|${IPV4_FORM.pattern?.source}`), form: 'an IPv4 address, or * for all' }),
  ),
  healthPort: optional(integer(PORT_RANGE)),
  ca: optional(text(PLAIN_PATH_PATTERN)),
  stats: optional(STATS),
  maxConnections: optional(integer({ min: 100, max: 1_000_000 })),
  log: optional(oneOf(['stdout', 'syslog'])),
});

const FRONTEND = 'kube-apiserver';
// Must differ from the frontend's name: haproxy 3.3 and later does not start if a frontend and a backend share a name.
const BACKEND = 'api-servers';
/** The path of the health page. */
const HEALTH_PATH = '/healthz';
// The share of connections reserved for the health page and the statistics.
const RESERVED = 0.05;

/**
 * haproxy in front of API servers, on the masters, on separate hosts or on every node.
 *
 * Each API server is checked in two steps: `/livez` decides whether it is up, `/readyz` whether it gets new
 * connections. A server that is shutting down, or has lost etcd, keeps its open connections and gets no new ones. If a
 * server is down, its connections are closed at once, so that clients reconnect to another one.
 *
 * API servers that reject anonymous requests answer both checks with 401. They count as healthy as long as they
 * respond, even if they have lost etcd.
 */
export class ApiServerBalancer {
  /** The haproxy configuration. */
  public readonly haproxy: Haproxy;
  /** The port for clients. */
  public readonly port: number;
  /** The URL of the health page, on the host itself. */
  public readonly healthUrl: string;

  /** @throws KV12xx for invalid props, KV6201 for a port that is already in use, KV6207 without servers. */
  public constructor(props: ApiServerBalancerProps) {
    const given = checkProps('', PROPS, props, validateBalancer);
    const { healthPort = HEALTH_PORT } = given;
    this.port = given.port;
    this.healthUrl = `http://127.0.0.1:${healthPort}${HEALTH_PATH}`;
    this.haproxy = buildHaproxy(given, healthPort);
  }
}

function validateBalancer(props: ApiServerBalancerProps): readonly Diagnostic[] {
  const { servers, port, bind = '*', healthPort = HEALTH_PORT } = props;
  const problems: Diagnostic[] = [];
  if (servers.length === 0) problems.push(problem(BALANCER.noServers, 'servers', 'the list of servers is empty'));
  if (port === healthPort) {
    const more = { given: String(port), fix: 'give another port, or another healthPort' };
    problems.push(problem(BALANCER.portTaken, 'port', `port and healthPort are both ${port}`, more));
  }
  // A balancer that lists itself as a server would forward connections in a loop.
  servers.forEach((server, i) => {
    const { address, port: own = API_SERVER_PORT } = server;
    if (own !== port || (address !== bind && !(address.startsWith('127.') && bind === '*'))) return;
    const more = { given: `${address}:${own}` };
    problems.push(
      problem(
        BALANCER.portTaken,
        `servers[${i}]`,
        'the server is the balancer itself, so connections would loop',
        more,
      ),
    );
  });
  return problems;
}

function buildHaproxy(props: ApiServerBalancerProps, healthPort: number): Haproxy {
  const { servers, port, bind = '*', ca, stats, maxConnections = 4000, log = 'stdout' } = props;
  const configuration: HaproxyProps = {
    global: {
      log: [
        log === 'stdout'
          ? { target: 'stdout', format: 'raw', facility: 'daemon', level: 'info' }
          : { target: '/dev/log', facility: 'daemon', level: 'info' },
      ],
      user: 'haproxy',
      group: 'haproxy',
      maxconn: maxConnections,
      'hard-stop-after': '30s',
      'spread-checks': 5,
    },
    defaults: {
      log: 'global',
      mode: 'tcp',
      option: {
        tcplog: true,
        dontlognull: true,
        'dontlog-normal': true,
        redispatch: 1,
        clitcpka: true,
        srvtcpka: true,
      },
      retries: 3,
      'clitcpka-idle': '15s',
      'clitcpka-intvl': '5s',
      'clitcpka-cnt': 3,
      'srvtcpka-idle': '10s',
      'srvtcpka-intvl': '3s',
      'srvtcpka-cnt': 3,
      maxconn: Math.floor(maxConnections * (1 - RESERVED)),
      timeout: {
        connect: '500ms',
        queue: '5s',
        client: '60s',
        server: '60s',
        tunnel: '1h',
        'client-fin': '10s',
        'server-fin': '10s',
        // A busy server responds late. If that counted as a failure, its clients would overload the other servers.
        check: '5s',
      },
    },
    frontends: [
      { name: FRONTEND, bind: [bind === '*' ? `:${port}` : `${bind}:${port}`], default_backend: BACKEND },
      {
        name: 'health',
        bind: [`127.0.0.1:${healthPort}`],
        mode: 'http',
        timeout: { client: '2s', 'http-request': '2s' },
        option: { 'dontlog-normal': true },
        'monitor-uri': HEALTH_PATH,
        'monitor-fail': { nbsrv: BACKEND, lt: 1 },
      },
    ],
    backends: [
      {
        name: BACKEND,
        balance: 'leastconn',
        httpchk: [request('/livez'), { ...request('/readyz'), 'error-status': 'L7OKC' }],
        'default-server': { ...CHECKED, ...verifyOptions(ca) },
        server: servers.map(({ name, address, port: own = API_SERVER_PORT }) => ({ name, address, port: own })),
      },
    ],
    ...(stats === undefined ? {} : { stats }),
  };
  return new Haproxy(markOwnProps(configuration));
}

// A name that every API server certificate contains.
const API_SERVER_NAME = 'kubernetes';

// An API server that rejects anonymous requests (--anonymous-auth=false, as in older Deckhouse releases) returns 401.
// That only shows that it is alive, but without accepting 401 no such server would ever be up.
const HEALTHY = [200, 401];

function request(uri: string): HaproxyCheckRequest {
  const hdr = { Host: API_SERVER_NAME, 'User-Agent': 'haproxy-check' };
  return { ssl: true, sni: API_SERVER_NAME, meth: 'GET', uri, hdr, status: HEALTHY };
}

// Allow three failures: the connection and the TLS handshake get half a second, which a busy server sometimes exceeds.
const CHECKED: HaproxyServerOptions = {
  check: true,
  inter: '1s',
  fastinter: '100ms',
  downinter: '1s',
  fall: 3,
  rise: 2,
  'tcp-ut': '8s',
  observe: 'layer4',
  'error-limit': 3,
  'on-error': 'mark-down',
  'on-marked-down': 'shutdown-sessions',
};

function verifyOptions(ca: string | undefined): HaproxyServerOptions {
  return ca === undefined ? { verify: 'none' } : { verify: 'required', 'ca-file': ca };
}
