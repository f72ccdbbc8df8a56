import type { Diagnostic } from '../../core/errors/diagnostic';
import type { FindingDetails } from '../../core/errors/error';
import type { FindingType } from '../../core/errors/finding-type';
import { show } from '../../core/errors/format';
import { HAPROXY } from '../codes';
import { BALANCER_FILE } from './codes';
import type { ConfigLine, LinePlace } from './config-notes';
import { isMalformedIpv4 } from './config-notes';
import type { Proxy, ProxyServer, Section } from './haproxy-proxies';
import { checkTypeOf, hasTlsChecks, textOf } from './haproxy-proxies';
import { asInUse } from './tolerated';

/** What the other files of the same haproxy add to a file. */
export interface OtherFiles {
  /** The names of their backends. */
  readonly backends: readonly string[];
  /** Whether the file gets its `global` and `defaults` sections from one of them. */
  readonly hasDefaults: boolean;
}

type LineProblem = Diagnostic<LinePlace>;

const MOST_NAMES = 20;
const USE_TLS = 'add `check-ssl verify required ca-file FILE` to each server';
const USE_REQUEST =
  'add `option httpchk GET /readyz`, and `check check-ssl verify required ca-file FILE` to each server';

/** Validates what depends on the order of lines: references, ACLs and the health checks in force. */
export function validateProxies(
  sections: readonly Section[],
  proxies: readonly Proxy[],
  others: OtherFiles,
): readonly LineProblem[] {
  const backends = new Set([...backendNames(proxies), ...others.backends]);
  const allowed = [...backends].slice(0, MOST_NAMES).join(', ') || 'none: there is no backend';
  const verifiesByDefault = !sections.some(({ lines }) =>
    lines.some((line) => textOf(line) === 'ssl-server-verify none'),
  );
  // Several frontends may inherit one default_backend line.
  const references = new Map(proxies.flatMap(referencesOf).map(({ name, line }) => [line, name]));
  return [
    ...sections.flatMap(validateCheckOptions),
    ...[...references].flatMap(([line, name]) =>
      // A name may be computed for each request.
      backends.has(name) || /["'$%]/.test(name)
        ? []
        : [at(line, HAPROXY.unknownBackend, { message: `there is no backend ${name}`, given: name, allowed })],
    ),
    ...(others.hasDefaults ? [] : proxies).flatMap((proxy) => [
      ...validateAcls(proxy),
      ...proxy.servers.flatMap((server) => validateServer(proxy, server, verifiesByDefault)),
      ...(proxy.isApi ? adviseOnChecks(proxy) : []),
    ]),
  ];
}

/** The names to which a frontend can refer. */
export function backendNames(proxies: readonly Proxy[]): readonly string[] {
  return proxies.filter(({ type }) => type !== 'frontend').map(({ name }) => name);
}

function at(span: ConfigLine, type: FindingType, details: FindingDetails): LineProblem {
  return { ...asInUse({ type, details }), span };
}

function referencesOf({ targets, lines }: Proxy): Proxy['targets'] {
  const counted = lines.flatMap((line) => {
    const name = /^monitor fail .*\bnbsrv\(([\w.:-]+)\)/.exec(textOf(line))?.[1];
    return name === undefined ? [] : [{ name, line }];
  });
  return [...targets, ...counted];
}

function validateCheckOptions({ lines }: Section): readonly LineProblem[] {
  const options = lines.filter(checkTypeOf);
  const last = options.at(-1);
  if (last === undefined) return [];
  const replaced = new Set(options.map(checkTypeOf).filter((type) => type !== checkTypeOf(last)));
  if (replaced.size === 0) return [];
  const names = [...replaced].map((type) => `\`option ${type}\``).join(' and ');
  const message = `\`option ${checkTypeOf(last)}\` replaces ${names}`;
  return [at(last, HAPROXY.replacedCheck, { message, fix: `keep one check; removing ${names} changes nothing` })];
}

/** An ACL has to be defined above the line that uses it. */
function validateAcls({ inherited, lines }: Proxy): readonly LineProblem[] {
  const defined = new Set(['or']);
  return [...inherited, ...lines].flatMap((line) => {
    const [keyword, name = '', , ...condition] = line.words;
    if (keyword === 'acl') defined.add(name);
    if (keyword !== 'use_backend' || condition.some((word) => word.includes('{'))) return [];
    // The predefined ACLs are in upper case.
    const missing = condition
      .map((word) => word.replace(/^!+/, ''))
      .find((word) => /^[a-z][\w.:-]*$/.test(word) && !defined.has(word));
    if (missing === undefined) return [];
    const message = `the ACL ${show(missing)} is not defined above this line`;
    return [at(line, BALANCER_FILE.haproxySyntax, { message, fix: 'correct the name, or move its `acl` line up' })];
  });
}

function validateServer(proxy: Proxy, server: ProxyServer, verifiesByDefault: boolean): readonly LineProblem[] {
  const { host, line, options } = server;
  if (isMalformedIpv4(host) && !options.has('init-addr'))
    return [at(line, BALANCER_FILE.haproxySyntax, { message: `${host} is not an IP address` })];
  const usesTls =
    options.has('ssl') || (options.has('check') && connectionsOf(server, rulesOf(proxy, 'connect')).includes('tls'));
  const verifies = options.has('verify') ? options.get('verify') === 'required' : verifiesByDefault;
  if (!usesTls || !verifies || options.has('ca-file')) return [];
  const message = 'the server uses TLS, but has neither a ca-file nor `verify none`';
  return [at(line, HAPROXY.noVerify, { message, fix: 'add `verify required ca-file FILE` to the server' })];
}

/** How each connection of a server's check is made. A `connect` rule ignores the server's options unless it has `default`. */
function connectionsOf(server: ProxyServer, connects: readonly Rule[]): readonly ('tls' | 'plain' | 'elsewhere')[] {
  return (connects.length > 0 ? connects : [['default']]).map((words) => {
    if (words.includes('ssl') || (words.includes('default') && hasTlsChecks(server))) return 'tls';
    const port = words.includes('port') ? words[words.indexOf('port') + 1] : server.options.get('port');
    const isMoved = words.includes('addr') || server.options.has('addr');
    return isMoved || Number(port ?? server.port) !== server.port ? 'elsewhere' : 'plain';
  });
}

/** The words of a check rule, without its keyword. */
type Rule = readonly string[];

/** The rules in force. The rules of a section replace those of its defaults. */
function allRulesOf({ checkLines, checkType, header }: Proxy): readonly Rule[] {
  const keyword = checkType === 'httpchk' ? 'http-check' : checkType;
  const rules = checkLines.filter(({ words }) => words[0] === keyword);
  const own = rules.filter(({ start }) => start > header.start);
  return (own.length > 0 ? own : rules).map(({ words }) => words.slice(1));
}

/** The arguments of the rules with this action. */
function rulesOf(proxy: Proxy, action: string): readonly Rule[] {
  return allRulesOf(proxy).flatMap(([first, ...args]) => (first === action ? [args] : []));
}

/** The `connect` rules that a request follows. One that comes after all other rules only opens a connection. */
function connectsWithRequest(proxy: Proxy): readonly Rule[] {
  const [connects, rules] = [rulesOf(proxy, 'connect'), allRulesOf(proxy)];
  return rules.length > 1 && rules.at(-1)?.[0] === 'connect' ? connects.slice(0, -1) : connects;
}

/** Whether the check fails if the answer is 400, which an API server gives to a request without TLS. */
function rejectsBadRequest(proxy: Proxy): boolean {
  return rulesOf(proxy, 'expect').every((words) =>
    /^(?:status [235]\d\d(?:,(?!400)\d+)*|string ok)(?: |$)/.test(words.join(' ')),
  );
}

/** A section's own rules also replace the request of an `option httpchk` in its defaults. */
function hasOnlyConnectRules(proxy: Proxy): boolean {
  const { checkType, lines } = proxy;
  if (checkType !== 'httpchk' || lines.some(checkTypeOf)) return false;
  const connects = lines.some(({ words }) => words[0] === 'http-check' && words[1] === 'connect');
  return connects && rulesOf(proxy, 'send').length + rulesOf(proxy, 'expect').length === 0;
}

function adviseOnChecks(proxy: Proxy): readonly LineProblem[] {
  const { name, header, checkType, servers } = proxy;
  const advice = (type: FindingType, message: string, fix: string): LineProblem[] => [
    at(header, type, { message, fix }),
  ];
  const checked = servers.filter(({ options }) => options.has('check'));
  const withTls = checked.filter((server) => connectionsOf(server, rulesOf(proxy, 'connect')).includes('tls'));
  const plain = checked.find((server) => connectionsOf(server, connectsWithRequest(proxy)).includes('plain'));
  if (hasOnlyConnectRules(proxy)) {
    const message = `the servers of ${name} are checked without a request: \`http-check connect\` replaces the check of the defaults`;
    return advice(HAPROXY.blindCheck, message, `remove \`http-check connect\`; then ${USE_REQUEST}`);
  }
  if (checkType === 'httpchk' && plain !== undefined && rejectsBadRequest(proxy)) {
    const fix =
      rulesOf(proxy, 'connect').length > 0
        ? 'add `ssl` to each `http-check connect`, and `verify required ca-file FILE` to each server'
        : USE_TLS;
    return advice(HAPROXY.plainCheck, `checks of ${name} connect to port ${plain.port} without TLS`, fix);
  }
  const replaceHello = `remove \`option ssl-hello-chk\`; then ${USE_REQUEST}`;
  if (checkType === 'ssl-hello-chk' && withTls.length > 0)
    return advice(
      BALANCER_FILE.helloInTls,
      `checks of ${name} send an SSL hello inside a TLS connection`,
      replaceHello,
    );
  // A check with another protocol, or with rules of its own, is assumed to be deliberate.
  const isConnectOnly = checkType === undefined || (checkType === 'tcp-check' && rulesOf(proxy, 'expect').length === 0);
  if (isConnectOnly || checkType === 'ssl-hello-chk') {
    const message = `the servers of ${name} are checked without a request, so a failing API server stays in rotation`;
    const isOwn = proxy.lines.some(checkTypeOf);
    return advice(
      HAPROXY.blindCheck,
      message,
      isOwn ? `remove \`option ${checkType}\`; then ${USE_REQUEST}` : USE_REQUEST,
    );
  }
  if (servers.some(({ options }) => !options.has('check') && !options.has('track')))
    return advice(HAPROXY.blindCheck, `not every server of ${name} is checked`, 'add `check` to each server');
  if (!withTls.some(({ options }) => options.get('verify') === 'none')) return [];
  const fix = 'replace `verify none` with `verify required ca-file FILE`';
  return advice(HAPROXY.unverifiedChecks, `checks of ${name} do not verify certificates`, fix);
}
