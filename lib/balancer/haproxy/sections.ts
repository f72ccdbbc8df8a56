import type { HaproxyGlobal, HaproxyLog } from './global';
import type {
  HaproxyBackendOptions,
  HaproxyClientTimeouts,
  HaproxyFrontendOptions,
  HaproxyOptions,
  HaproxyServerTimeouts,
  HaproxyTimeouts,
} from './options';
import type { HaproxyCheckRequest, HaproxyServer, HaproxyServerOptions } from './server';

/** Keywords of every proxy section. */
export interface HaproxyProxy {
  /**
   * Whether the section handles TCP connections or HTTP requests.
   *
   * @default - the value in `defaults`, otherwise tcp
   */
  readonly mode?: 'tcp' | 'http';
  /**
   * Log destinations: `global`, or separate ones.
   *
   * @default - the value in `defaults`, otherwise nowhere
   */
  readonly log?: 'global' | readonly HaproxyLog[];
  /**
   * More lines of the section, one string each.
   *
   * @default - none
   */
  readonly extra?: readonly string[];
}

/** Keywords of frontends and of the defaults. */
export interface HaproxyClientSide extends HaproxyProxy {
  /**
   * Inactivity after which the kernel sends keepalive probes to a client.
   *
   * @default - the kernel's default
   */
  readonly 'clitcpka-idle'?: string;
  /**
   * Interval of the keepalive probes.
   *
   * @default - the kernel's default
   */
  readonly 'clitcpka-intvl'?: string;
  /**
   * Number of unanswered probes after which the connection is closed.
   *
   * @default - the kernel's default
   */
  readonly 'clitcpka-cnt'?: number;
  /**
   * The maximum number of connections of a frontend.
   *
   * @default - the value in `defaults`, otherwise that in `global`
   */
  readonly maxconn?: number;
  /**
   * The backend that gets the connections.
   *
   * @default - the value in `defaults`
   */
  readonly default_backend?: string;
  /**
   * The path at which haproxy itself returns 200. Requires HTTP mode.
   *
   * @default - none
   */
  readonly 'monitor-uri'?: string;
}

/** Keywords of backends and of the defaults. */
export interface HaproxyServerSide extends HaproxyProxy {
  /**
   * Inactivity after which the kernel sends keepalive probes to a server.
   *
   * @default - the kernel's default
   */
  readonly 'srvtcpka-idle'?: string;
  /**
   * Interval of the keepalive probes.
   *
   * @default - the kernel's default
   */
  readonly 'srvtcpka-intvl'?: string;
  /**
   * Number of unanswered probes after which the connection is closed.
   *
   * @default - the kernel's default
   */
  readonly 'srvtcpka-cnt'?: number;
  /**
   * How often haproxy retries a connection to a server.
   *
   * @default - the value in `defaults`, otherwise 3
   */
  readonly retries?: number;
  /**
   * How the next server is chosen.
   *
   * @default - the value in `defaults`, otherwise roundrobin
   */
  readonly balance?: 'roundrobin' | 'static-rr' | 'leastconn' | 'first' | 'source' | 'random';
  /**
   * Requests of a health check, in their order. A server is down if one of them fails.
   *
   * @default - the value in `defaults`, otherwise the check only connects
   */
  readonly httpchk?: readonly HaproxyCheckRequest[];
  /**
   * Settings for all servers of a backend.
   *
   * @default - the value in `defaults`
   */
  readonly 'default-server'?: HaproxyServerOptions;
}

/** The section `defaults`: settings of all frontends and backends that do not override them. */
export interface HaproxyDefaults extends HaproxyClientSide, HaproxyServerSide {
  /**
   * Timeouts.
   *
   * @default - none
   */
  readonly timeout?: HaproxyTimeouts;
  /**
   * Options, by their names.
   *
   * @default - none
   */
  readonly option?: HaproxyOptions;
}

/** A condition under which `monitor-uri` returns 503: too few servers of a backend are up. */
export interface HaproxyMonitorFail {
  /** Name of the backend whose servers are counted. */
  readonly nbsrv: string;
  /** `monitor-uri` fails if fewer servers than this are up. */
  readonly lt: number;
}

/** A `frontend` section. */
export interface HaproxyFrontend extends HaproxyClientSide {
  /** Name of the frontend. No backend can have the same name. */
  readonly name: string;
  /** The addresses and ports to listen on: `:8443` for all addresses, `127.0.0.1:8404`. */
  readonly bind: readonly string[];
  /**
   * Timeouts.
   *
   * @default - the value in `defaults`
   */
  readonly timeout?: HaproxyClientTimeouts;
  /**
   * Options by name. `false` disables an option of `defaults`.
   *
   * @default - the values in `defaults`
   */
  readonly option?: HaproxyFrontendOptions;
  /**
   * When `monitor-uri` returns 503.
   *
   * @default - never
   */
  readonly 'monitor-fail'?: HaproxyMonitorFail;
}

/** A `backend` section. */
export interface HaproxyBackend extends HaproxyServerSide {
  /** Name of the backend, to which `default_backend` refers. */
  readonly name: string;
  /** The servers of the backend. */
  readonly server: readonly HaproxyServer[];
  /**
   * Timeouts.
   *
   * @default - the value in `defaults`
   */
  readonly timeout?: HaproxyServerTimeouts;
  /**
   * Options by name. `false` disables an option of `defaults`.
   *
   * @default - the values in `defaults`
   */
  readonly option?: HaproxyBackendOptions;
}

/** The statistics page. */
export interface HaproxyStats {
  /**
   * The address and port to listen on.
   *
   * @default 127.0.0.1:8405
   */
  readonly bind?: string;
  /**
   * Path of the page.
   *
   * @default /stats
   */
  readonly uri?: string;
  /**
   * The interval at which browsers reload the page.
   *
   * @default - never
   */
  readonly refresh?: string;
}

/** A complete configuration. */
export interface HaproxyProps {
  /**
   * The `global` section.
   *
   * @default - empty
   */
  readonly global?: HaproxyGlobal;
  /**
   * The `defaults` section.
   *
   * @default - empty
   */
  readonly defaults?: HaproxyDefaults;
  /** The `frontend` sections. */
  readonly frontends: readonly HaproxyFrontend[];
  /**
   * The `backend` sections.
   *
   * @default - none
   */
  readonly backends?: readonly HaproxyBackend[];
  /**
   * The statistics page, by default on loopback.
   *
   * @default - none
   */
  readonly stats?: HaproxyStats;
}
