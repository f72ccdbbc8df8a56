/** Client-side timeouts. */
export interface HaproxyClientTimeouts {
  /**
   * Inactivity of a client after which the connection is closed.
   *
   * @default - the value in `defaults`
   */
  readonly client?: string;
  /**
   * The same after the client has closed its side of the connection.
   *
   * @default - `client`
   */
  readonly 'client-fin'?: string;
  /**
   * Time limit for a complete HTTP request.
   *
   * @default - the value in `defaults`
   */
  readonly 'http-request'?: string;
  /**
   * Time between two HTTP requests after which the connection is closed.
   *
   * @default - the value in `defaults`
   */
  readonly 'http-keep-alive'?: string;
}

/** Server-side timeouts. */
export interface HaproxyServerTimeouts {
  /**
   * Time limit for connecting to a server.
   *
   * @default - the value in `defaults`
   */
  readonly connect?: string;
  /**
   * Inactivity of a server after which the connection is closed.
   *
   * @default - the value in `defaults`
   */
  readonly server?: string;
  /**
   * The same after the server has closed its side of the connection.
   *
   * @default - `server`
   */
  readonly 'server-fin'?: string;
  /**
   * Inactivity of an established connection after which it is closed. It replaces `client` and `server` and must be 10
   * minutes or more.
   *
   * @default - `client` and `server`
   */
  readonly tunnel?: string;
  /**
   * Time limit for waiting for a free server.
   *
   * @default - `connect`
   */
  readonly queue?: string;
  /**
   * Time limit for a check after it has connected.
   *
   * @default - the value in `defaults`
   */
  readonly check?: string;
}

/** All timeouts. */
export interface HaproxyTimeouts extends HaproxyClientTimeouts, HaproxyServerTimeouts {}

/** Adds X-Forwarded-For, optionally except for some clients. Requires HTTP mode. */
export interface HaproxyForwardFor {
  /**
   * The network whose clients get no header.
   *
   * @default - none
   */
  readonly except?: string;
}

/** Options that a frontend may have. */
export interface HaproxyFrontendOptions {
  /**
   * Whether connections are logged in detail.
   *
   * @default - the value in `defaults`
   */
  readonly tcplog?: boolean;
  /**
   * Whether requests are logged in detail. Needs HTTP mode.
   *
   * @default - the value in `defaults`
   */
  readonly httplog?: boolean;
  /**
   * Whether connections without data are left out of the log.
   *
   * @default - the value in `defaults`
   */
  readonly dontlognull?: boolean;
  /**
   * Whether successful connections are left out of the log.
   *
   * @default - the value in `defaults`
   */
  readonly 'dontlog-normal'?: boolean;
  /**
   * Whether the kernel sends keepalive probes to idle clients.
   *
   * @default - the value in `defaults`
   */
  readonly clitcpka?: boolean;
  /**
   * Whether the connection to the server is closed after a response. Needs HTTP mode.
   *
   * @default - the value in `defaults`
   */
  readonly 'http-server-close'?: boolean;
  /**
   * Whether X-Forwarded-For is added. Needs HTTP mode.
   *
   * @default - the value in `defaults`
   */
  readonly forwardfor?: boolean | HaproxyForwardFor;
}

/** Options that a backend may have. */
export interface HaproxyBackendOptions {
  /**
   * Whether haproxy tries another server if one does not respond. A number sets the retry at which it does so; 1 means
   * every retry.
   *
   * @default - the value in `defaults`
   */
  readonly redispatch?: boolean | number;
  /**
   * Whether the kernel sends keepalive probes to idle servers.
   *
   * @default - the value in `defaults`
   */
  readonly srvtcpka?: boolean;
  /**
   * Whether checks send only an SSLv3 hello, and count any answer as healthy. Cannot be combined with `httpchk`.
   *
   * @default - the value in `defaults`
   */
  readonly 'ssl-hello-chk'?: boolean;
  /**
   * Whether the connection to the server is closed after a response. Needs HTTP mode.
   *
   * @default - the value in `defaults`
   */
  readonly 'http-server-close'?: boolean;
  /**
   * Whether X-Forwarded-For is added. Needs HTTP mode.
   *
   * @default - the value in `defaults`
   */
  readonly forwardfor?: boolean | HaproxyForwardFor;
}

/** All options. */
export interface HaproxyOptions extends HaproxyFrontendOptions, HaproxyBackendOptions {}
