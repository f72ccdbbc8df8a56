import { CHECK_TYPES } from '../extra-lines';
import { TIMEOUTS } from '../haproxy/tables';

// The lists hold the keywords that are in common use. Any other keyword is reported as not checked, never as an error.
const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** Keywords that only the `global` section accepts. */
export const PROCESS_KEYWORDS = words(`
  ca-base chroot cpu-map crt-base daemon gid group hard-stop-after insecure-fork-wanted log-send-hostname lua-load
  master-worker maxcomprate maxconnrate maxsessrate maxsslconn maxsslrate nbthread node pidfile quiet server-state-base
  server-state-file spread-checks ssl-default-bind-ciphers ssl-default-bind-ciphersuites ssl-default-bind-curves
  ssl-default-bind-options ssl-default-server-ciphers ssl-default-server-ciphersuites ssl-default-server-options
  ssl-dh-param-file ssl-server-verify tune.bufsize tune.maxaccept tune.maxrewrite tune.ssl.cachesize
  tune.ssl.default-dh-param uid ulimit-n user`);

/** Keywords of the `global` section. */
export const GLOBAL_KEYWORDS = [...PROCESS_KEYWORDS, ...words('description external-check log log-tag maxconn stats')];

/** Keywords of `defaults`, `frontend`, `backend` and `listen` sections. */
export const PROXY_KEYWORDS = words(`
  acl backlog balance bind capture clitcpka-cnt clitcpka-idle clitcpka-intvl compression cookie default-server
  default_backend description disabled enabled errorfile errorfiles errorloc external-check fullconn hash-type
  http-after-response http-check http-error http-request http-response http-reuse id load-server-state-from-file log
  log-format log-tag maxconn mode monitor monitor-uri option rate-limit redirect retries retry-on server server-template
  source srvtcpka-cnt srvtcpka-idle srvtcpka-intvl stats stick stick-table tcp-check tcp-request tcp-response timeout
  unique-id-format unique-id-header use-server use_backend`);

/** The words that may follow a keyword. */
export const SECOND_WORDS: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'option',
    [
      ...CHECK_TYPES,
      ...words(`
        abortonclose allbackups clitcpka contstats dontlog-normal dontlognull forwardfor http-buffer-request
        http-ignore-probes http-keep-alive http-no-delay http-pretend-keepalive http-server-close httpclose httplog
        httpslog independent-streams log-health-checks log-separate-errors logasap nolinger originalto persist
        prefer-last-server redispatch socket-stats splice-auto splice-request splice-response srvtcpka tcp-smart-accept
        tcp-smart-connect tcpka tcplog`),
    ],
  ],
  ['timeout', [...Object.keys(TIMEOUTS), 'tarpit', 'client-hs']],
  ['http-check', words('comment connect disable-on-404 expect send send-state')],
  ['tcp-check', words('comment connect expect send send-binary send-binary-lf send-lf')],
  [
    'stats',
    words(`
      admin auth enable hide-version http-request maxconn realm refresh scope show-desc show-legends show-modules
      show-node socket timeout uri`),
  ],
]);

/** The algorithms of `balance`, without their arguments. */
export const ALGORITHMS = words(`
  roundrobin static-rr leastconn first source random uri url_param hdr rdp-cookie hash log-hash sticky`);

/** Server options without a value. Most have a form with `no-`. */
export const SERVER_FLAGS = words(`
  agent-check backup check check-send-proxy check-ssl disabled enabled send-proxy send-proxy-v2 ssl`);

/** Server options whose value is a duration. */
export const SERVER_TIMES = words('agent-inter downinter fastinter inter slowstart tcp-ut');

/** Server options with one value. */
export const SERVER_SETTINGS = [
  ...SERVER_TIMES,
  ...words(`
    addr agent-port alpn ca-file check-alpn check-sni cookie crl-file crt error-limit fall id init-addr maxconn maxqueue
    minconn observe on-error on-marked-down on-marked-up port proto resolve-prefer resolvers rise sni source track
    verify verifyhost weight`),
];

/** Options of `bind` without a value. */
export const BIND_FLAGS = words('accept-proxy defer-accept ssl strict-sni tfo transparent v4v6 v6only');

/** Options of `bind` with one value. */
export const BIND_SETTINGS = words(`
  alpn ca-file ciphers crl-file crt crt-list interface maxconn name ssl-max-ver ssl-min-ver verify`);
