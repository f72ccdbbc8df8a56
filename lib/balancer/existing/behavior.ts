import { keywordOf } from '../extra-lines';
import type { ConfigLine } from './config-notes';
import { ConfigNotes } from './config-notes';
import type { Proxy, ProxyServer } from './haproxy-proxies';
import { hasTlsChecks, isCheckLine, readProxies, splitSections, textOf } from './haproxy-proxies';
import { checkRequests, schemaAt } from './haproxy-section';
import { splitListen } from './read-haproxy';
import type { Statement } from './read-keepalived';
import { parseStatements, statementLines, unquote } from './read-keepalived';
import { backendNames } from './validate-proxies';

/** What a configuration does, by subject. Equal values mean equal behavior, however the lines are arranged. */
type Behavior = Map<string, string>;

/**
 * The subjects in which two configurations behave differently, such as "the health check of backend api". The order of
 * lines counts wherever haproxy or keepalived depends on it.
 */
export function diffBehavior(read: string, written: string): readonly string[] {
  const behaviorOf = /^[ \t]*(?:vrrp_instance|global_defs)\b/m.test(read) ? keepalivedBehavior : haproxyBehavior;
  const [before, after] = [behaviorOf(read), behaviorOf(written)];
  return [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key));
}

function append(behavior: Behavior, subject: string, value: string): void {
  behavior.set(subject, `${behavior.get(subject) ?? ''}${value}\n`);
}

// Different keywords that write the same setting, so that the last one wins.
const HAPROXY_RIVALS: readonly (readonly [RegExp, string])[] = [
  [/^(?:option (?:tcplog|https?log)|log-format)$/, 'the log format'],
  [/^option (?:http-server-close|httpclose|http-keep-alive)$/, 'the connection mode'],
  [/^(?:user|uid)$/, 'the user'],
  [/^(?:group|gid)$/, 'the group'],
];
// With these, a `listen` section forwards connections although it has no servers.
const WITHOUT_SERVERS = /^(?:dispatch|option (?:transparent|http_proxy))\b/;
const REPEATABLE = ['bind', 'log', 'monitor fail'];

function haproxyBehavior(text: string): Behavior {
  const behavior: Behavior = new Map();
  const { sections } = splitSections(text);
  for (const { header, lines } of sections) if (header.words[0] === 'global') addSettings(behavior, 'global', lines);
  const proxies = readProxies(sections);
  const backends = new Set(backendNames(proxies));
  for (const proxy of proxies) {
    const { type, name, inherited, lines, servers } = proxy;
    const isSplit =
      type === 'listen' && (servers.length > 0 || lines.some((line) => WITHOUT_SERVERS.test(textOf(line))));
    const targets = proxy.targets.map((target) => target.name);
    if (isSplit) {
      const { front, back } = splitListen(lines);
      const client = [...inherited, ...front];
      // It uses its own servers unless it has or inherits a default backend.
      if (!client.some(({ words }) => words[0] === 'default_backend')) {
        client.push({ ...proxy.header, words: ['default_backend', name] });
        targets.push(name);
      }
      addSettings(behavior, `frontend ${name}-clients`, client);
      addSettings(behavior, `backend ${name}`, [...inherited, ...back]);
    } else addSettings(behavior, `${type === 'backend' ? type : 'frontend'} ${name}`, [...inherited, ...lines]);
    for (const target of targets) behavior.set(`what reaches backend ${target}`, String(backends.has(target)));
    for (const server of servers) {
      const options = [...server.options].filter(([key]) => key !== 'check-ssl').map((pair) => pair.join(' '));
      const words = [server.name, server.host, server.port, ...options.sort()];
      append(behavior, `the health check of backend ${name}`, healthCheckOf(proxy, server));
      append(behavior, `the servers of backend ${name}`, withoutDefaultUnit(words.join(' ')));
    }
  }
  return behavior;
}

function addSettings(behavior: Behavior, owner: string, lines: readonly ConfigLine[]): void {
  for (const line of lines) {
    const text = withoutDefaultUnit(textOf(line));
    const keyword = keywordOf(text);
    if (isCheckLine(line) || ['server', 'server-template', 'default-server'].includes(keyword)) continue;
    const rival = HAPROXY_RIVALS.find(([pattern]) => pattern.test(keyword))?.[1];
    const isSetting = schemaAt(owner === 'global' ? owner : 'defaults', ...keyword.split(' ')) !== undefined;
    if (rival !== undefined) behavior.set(`${rival} of ${owner}`, text);
    else if (REPEATABLE.includes(keyword)) append(behavior, `the \`${keyword}\` lines of ${owner}`, text);
    else if (keyword === 'option tcpka')
      for (const side of ['cli', 'srv']) behavior.set(`\`option ${side}tcpka\` of ${owner}`, `option ${side}tcpka`);
    else if (isSetting) behavior.set(`\`${keyword}\` of ${owner}`, text);
    else append(behavior, `the rules of ${owner}`, text);
  }
}

/** haproxy reads a duration without a unit as milliseconds. */
export function withoutDefaultUnit(text: string): string {
  return text.replace(/(\d)ms\b/g, '$1');
}

/** The requests of an HTTP check. Any other check is the same only if its lines are. */
function healthCheckOf({ checkLines, header }: Proxy, server: ProxyServer): string {
  const isInherited = checkLines.map(({ start }) => start < header.start);
  // Rules of the section replace the request of an inherited `option httpchk`.
  const requests = new Set(isInherited).size > 1 ? undefined : checkRequests(checkLines);
  if (requests === undefined) return JSON.stringify([checkLines.map(textOf), isInherited, hasTlsChecks(server)]);
  // A `connect` rule ignores the TLS options of the server.
  const hasConnect = checkLines.some(({ words }) => words[1] === 'connect');
  return JSON.stringify(
    requests.map(({ ssl, sni, meth, uri, hdr, status, 'error-status': failure }) => [
      hasConnect ? ssl === true : hasTlsChecks(server),
      ...[sni, meth, uri, hdr, status, failure],
    ]),
  );
}

const KEEPALIVED_RIVALS: ReadonlyMap<string, string> = new Map([
  ['nopreempt', 'preempt'],
  ['no_accept', 'accept'],
  ['mcast_src_ip', 'unicast_src_ip'],
]);
// keepalived applies these when it reads a block, so they do not reach the blocks above them. Scripts run as root
// without a script_user, too, unless the host has the user keepalived_script.
const FOR_LATER_BLOCKS = /^(?:vrrp_|default_interface|dynamic_interfaces|script_user (?!root$))/;

function keepalivedBehavior(text: string): Behavior {
  const behavior: Behavior = new Map();
  const scripts = new Set<string>();
  let globals = 0;
  for (const { words, block = [] } of parseStatements(text, new ConfigNotes())) {
    const owner = words.map(unquote).join(' ');
    if (words[0] === 'global_defs') {
      for (const line of block.flatMap(statementLines)) append(behavior, 'the lines of global_defs', line);
      globals += block.filter((line) => FOR_LATER_BLOCKS.test(textOf(line))).length;
      continue;
    }
    behavior.set(`the lines of global_defs that apply to ${owner}`, String(globals));
    if (words[0] === 'vrrp_script') scripts.add(unquote(words[1] ?? ''));
    for (const statement of block) addStatement(behavior, owner, statement, scripts);
  }
  return behavior;
}

function addStatement(behavior: Behavior, owner: string, statement: Statement, scripts: ReadonlySet<string>): void {
  const [keyword = ''] = statement.words;
  const subject = `\`${KEEPALIVED_RIVALS.get(keyword) ?? keyword}\` of ${owner}`;
  if (statement.block === undefined) {
    const words = statement.words.map(unquote).map((word) => (/^[-+]?[\d.]+$/.test(word) && Number(word)) || word);
    behavior.set(subject, words.join(' '));
    return;
  }
  for (const inner of statement.block) {
    // keepalived ignores a script that is defined below its instance.
    if (keyword === 'track_script' && !scripts.has(unquote(inner.words[0] ?? ''))) continue;
    if (keyword === 'authentication') addStatement(behavior, owner, inner, scripts);
    else append(behavior, subject, statementLines(inner).join('\n'));
  }
}
