import { CHECK_TYPES, SECTIONS } from '../extra-lines';
import { isApiBackend } from '../haproxy/api-backend';
import type { ConfigLine } from './config-notes';
import { splitConfigLines } from './config-notes';
import { SERVER_SETTINGS } from './haproxy-keywords';

/** A section of haproxy.cfg. */
export interface Section {
  readonly header: ConfigLine;
  readonly lines: readonly ConfigLine[];
}

/** An address in a `bind` or `server` line. */
export interface ProxyAddress {
  /** As written; empty for all addresses. */
  readonly host: string;
  /** Undefined if it is missing, a range or a variable. */
  readonly port: number | undefined;
  readonly line: ConfigLine;
}

/** A `server` or `server-template` line. */
export interface ProxyServer extends ProxyAddress {
  readonly name: string;
  /** Its options, with those of the `default-server` lines above it. Flags have an empty value. */
  readonly options: ReadonlyMap<string, string>;
}

/** A `frontend`, `backend` or `listen` section as haproxy reads it: from top to bottom, after its `defaults`. */
export interface Proxy extends Section {
  readonly type: string;
  readonly name: string;
  /** The lines of the `defaults` section that applies. */
  readonly inherited: readonly ConfigLine[];
  readonly binds: readonly ProxyAddress[];
  /** The backends to which it forwards. */
  readonly targets: readonly { readonly name: string; readonly line: ConfigLine }[];
  readonly servers: readonly ProxyServer[];
  /** The lines that make up its health check, in order. */
  readonly checkLines: readonly ConfigLine[];
  /** The option that selects the check in force, such as `httpchk`. Undefined if checks only connect. */
  readonly checkType: string | undefined;
  /** Whether its servers are Kubernetes API servers. */
  readonly isApi: boolean;
}

const WORD = /#|(?:"(?:[^"\\]|\\.){0,2048}"|'[^']{0,2048}'|\\.|[^\s#]){1,4096}/g;

/** Splits haproxy.cfg into its sections, its conditional directives, and the lines above the first section. */
export function splitSections(text: string): {
  readonly sections: readonly Section[];
  readonly conditions: readonly ConfigLine[];
  readonly strays: readonly ConfigLine[];
} {
  const sections: { header: ConfigLine; lines: ConfigLine[] }[] = [];
  const conditions: ConfigLine[] = [];
  const strays: ConfigLine[] = [];
  for (const line of splitConfigLines(text, WORD, '#')) {
    const [keyword = ''] = line.words;
    if (SECTIONS.includes(keyword)) sections.push({ header: line, lines: [] });
    else (keyword.startsWith('.') ? conditions : (sections.at(-1)?.lines ?? strays)).push(line);
  }
  return { sections, conditions, strays };
}

/** The proxies among the sections of a file. */
export function readProxies(sections: readonly Section[]): readonly Proxy[] {
  const named = new Map<string, readonly ConfigLine[]>();
  let latest: readonly ConfigLine[] = [];
  return sections.flatMap((section) => {
    const [type = '', name = ''] = section.header.words;
    const parent = section.header.words.at(-2) === 'from' ? named.get(section.header.words.at(-1)!) : undefined;
    if (type === 'defaults') {
      latest = [...(parent ?? []), ...section.lines].slice(-MOST_INHERITED);
      named.set(name, latest);
    }
    return ['frontend', 'backend', 'listen'].includes(type) ? [readProxy(section, parent ?? latest)] : [];
  });
}

// Every proxy reads its defaults again, so the time would otherwise grow with the square of the file's size.
const MOST_INHERITED = 500;

function readProxy(section: Section, inherited: readonly ConfigLine[]): Proxy {
  const [type = '', name = ''] = section.header.words;
  const { lines } = section;
  const all = [...inherited, ...lines];
  const ownChecks = lines.filter(isCheckLine);
  const checkLines = ownChecks.some(checkTypeOf) ? ownChecks : all.filter(isCheckLine);
  const fallback = all.findLast(({ words }) => words[0] === 'default_backend');
  const switches = [...lines.filter(({ words }) => words[0] === 'use_backend'), ...(fallback ? [fallback] : [])];
  const servers = readServers(all);
  const ports = servers.flatMap(({ port }) => port ?? []);
  return {
    ...section,
    type,
    name,
    inherited,
    binds: lines.flatMap((line) => (line.words[0] === 'bind' ? readBinds(line) : [])),
    targets: type === 'backend' ? [] : switches.map((line) => ({ name: line.words[1] ?? '', line })),
    servers,
    checkLines,
    checkType: checkLines.map(checkTypeOf).findLast(Boolean),
    isApi: servers.length > 0 && isApiBackend(name, ports, checkLines.map(textOf)),
  };
}

/** The words of a line with single spaces between them. */
export function textOf({ words }: ConfigLine): string {
  return words.join(' ');
}

/** The type of health check that a line selects, if any. */
export function checkTypeOf({ words: [keyword, name = ''] }: ConfigLine): string | undefined {
  return keyword === 'option' && CHECK_TYPES.includes(name) ? name : undefined;
}

/** Whether a line selects a health check or is one of its rules. */
export function isCheckLine(line: ConfigLine): boolean {
  return checkTypeOf(line) !== undefined || line.words[0] === 'http-check' || line.words[0] === 'tcp-check';
}

/** The addresses of a `bind` line. */
export function readBinds(line: ConfigLine): readonly ProxyAddress[] {
  return (line.words[1] ?? '').split(',').map((place) => readAddress(place, line));
}

function readAddress(written: string, line: ConfigLine): ProxyAddress {
  const place = written.replace(/^ipv[46]@/, '');
  const colon = place.lastIndexOf(':');
  const host = (colon < 0 ? place : place.slice(0, colon)).replace(/^\[(.*)\]$/, '$1');
  const port = colon < 0 ? '' : place.slice(colon + 1);
  return {
    host: ['*', '0.0.0.0', '::'].includes(host) ? '' : host,
    port: /^\d+$/.test(port) ? Number(port) : undefined,
    line,
  };
}

function readServers(lines: readonly ConfigLine[]): readonly ProxyServer[] {
  const defaults = new Map<string, string>();
  return lines.flatMap((line) => {
    const [keyword, name = '', ...rest] = line.words;
    if (keyword === 'default-server') applyOptions(defaults, line.words.slice(1));
    if (keyword !== 'server' && keyword !== 'server-template') return [];
    const [place = '', ...own] = rest.slice(keyword === 'server' ? 0 : 1);
    const options = new Map(defaults);
    applyOptions(options, own);
    return [{ ...readAddress(place, line), name, options }];
  });
}

function applyOptions(options: Map<string, string>, words: readonly string[]): void {
  for (let i = 0; i < words.length && options.size < MOST_INHERITED; i++) {
    const word = words[i]!;
    if (word.startsWith('no-')) options.delete(word.slice(3));
    else options.set(word, SERVER_SETTINGS.includes(word) ? (words[++i] ?? '') : '');
  }
}

/** Whether the server's own options make its checks use TLS. `ssl` does so only for checks of the same port. */
export function hasTlsChecks({ options }: ProxyServer): boolean {
  return options.has('check-ssl') || (options.has('ssl') && !options.has('port') && !options.has('addr'));
}
