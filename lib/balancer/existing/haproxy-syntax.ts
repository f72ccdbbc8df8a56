import { show } from '../../core/errors/format';
import { SECTIONS } from '../extra-lines';
import { PORT_RANGE } from '../patterns';
import { BALANCER_FILE } from './codes';
import type { ConfigLine, ConfigNotes } from './config-notes';
import { isMalformedIpv4 } from './config-notes';
import * as KEYWORDS from './haproxy-keywords';
import type { Section } from './haproxy-proxies';
import { readBinds } from './haproxy-proxies';

/** Why haproxy rejects a line. */
interface Rejection {
  readonly message: string;
  readonly allowed?: string;
  readonly fix?: string;
}

const TIME = /^\d+(?:us|ms|s|m|h|d)?$/;
const TIME_FORM = 'a number with a unit (us, ms, s, m, h or d)';
const MODES = ['tcp', 'http', 'log', 'spop', 'health'];
// Variables and quotes are resolved by haproxy.
const UNRESOLVED = /["'$]/;

/** Reports the lines of a section that haproxy rejects, and records those whose keywords are unknown. */
export function validateSyntax({ header, lines }: Section, notes: ConfigNotes): void {
  const [type = ''] = header.words;
  if (!['global', 'defaults', 'frontend', 'backend', 'listen'].includes(type)) {
    notes.unknown.push(header);
    return;
  }
  for (const line of lines) {
    const details = type === 'global' ? undefined : findRejection(type, line);
    if (details === undefined) noteUnknownWord(type, line, notes);
    else notes.problems.push({ type: BALANCER_FILE.haproxySyntax, details, span: line });
  }
}

function findRejection(type: string, line: ConfigLine): Rejection | undefined {
  const [keyword = '', first = '', second = ''] = line.words;
  if (KEYWORDS.PROCESS_KEYWORDS.includes(keyword))
    return { message: `${keyword} is not allowed in a ${type} section`, fix: 'move the line to the global section' };
  if (keyword === 'server' && (type === 'defaults' || type === 'frontend'))
    return { message: `server is not allowed in a ${type} section`, fix: 'move the line to a backend' };
  if (keyword === 'bind' && type === 'defaults')
    return { message: 'bind is not allowed in a defaults section', fix: 'move the line to a frontend' };
  if (UNRESOLVED.test(first + second)) return undefined;
  switch (keyword) {
    case 'timeout':
      return TIME.test(second) ? undefined : { message: `the timeout is invalid: a valid one is ${TIME_FORM}` };
    case 'mode':
      return MODES.includes(first) ? undefined : { message: 'the mode is neither tcp nor http' };
    case 'balance':
      return first === '' || KEYWORDS.ALGORITHMS.includes(first.split('(', 1)[0]!)
        ? undefined
        : { message: `the algorithm ${show(first)} is unknown`, allowed: KEYWORDS.ALGORITHMS.join(', ') };
    case 'bind':
      return findBindRejection(line);
    case 'server':
      if (second === '') return { message: 'the line is incomplete: a server needs a name and an address' };
      return findPortRejection(Number(second.split(':').slice(1).at(-1))) ?? findOptionRejection(line.words.slice(3));
    case 'default-server':
      return findOptionRejection(line.words.slice(1));
    default:
      return undefined;
  }
}

function findBindRejection(line: ConfigLine): Rejection | undefined {
  const places = (line.words[1] ?? '').split(',');
  // A path or a prefix such as fd@ needs no port.
  const portless = places.find((place) => !/[:@/]/.test(place));
  if (portless !== undefined) {
    const example = /^\d+$/.test(portless) ? `:${portless}` : `${portless}:8443`;
    return { message: `the address ${show(portless)} has no port`, fix: `write it as in \`bind ${example}\`` };
  }
  return readBinds(line)
    .map(({ host, port }) =>
      isMalformedIpv4(host) ? { message: `${host} is not an IP address` } : findPortRejection(port ?? 0),
    )
    .find(Boolean);
}

function findPortRejection(port: number): Rejection | undefined {
  return port > PORT_RANGE.max ? { message: `the port is above ${PORT_RANGE.max}` } : undefined;
}

function findOptionRejection(words: readonly string[]): Rejection | undefined {
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!;
    if (KEYWORDS.SERVER_FLAGS.includes(word.replace(/^no-/, ''))) continue;
    // After an unknown option, it is unknown which words are values.
    if (!KEYWORDS.SERVER_SETTINGS.includes(word)) return undefined;
    const value = words[++i];
    if (value === undefined) return { message: `${word} has no value` };
    if (KEYWORDS.SERVER_TIMES.includes(word) && !TIME.test(value) && !UNRESOLVED.test(value))
      return { message: `the value of ${word} is invalid: a valid one is ${TIME_FORM}` };
  }
  return undefined;
}

function noteUnknownWord(type: string, line: ConfigLine, notes: ConfigNotes): void {
  const [keyword = '', ...rest] = line.words.slice(line.words[0] === 'no' ? 1 : 0);
  const known = type === 'global' ? KEYWORDS.GLOBAL_KEYWORDS : KEYWORDS.PROXY_KEYWORDS;
  if (!known.includes(keyword)) return notes.addUnknown(line, keyword, [...known, ...SECTIONS]);
  const seconds = KEYWORDS.SECOND_WORDS.get(keyword);
  if (seconds?.includes(rest[0] ?? '') === false) return notes.addUnknown(line, rest[0] ?? '', seconds);
  if (!['bind', 'server', 'default-server'].includes(keyword)) return;
  const [flags, settings] =
    keyword === 'bind'
      ? [KEYWORDS.BIND_FLAGS, KEYWORDS.BIND_SETTINGS]
      : [KEYWORDS.SERVER_FLAGS, KEYWORDS.SERVER_SETTINGS];
  const firstOption = keyword === 'server' ? 2 : keyword === 'bind' ? 1 : 0;
  for (let i = firstOption; i < rest.length; i++) {
    const word = rest[i]!;
    if (settings.includes(word)) i++;
    else if (!flags.includes(word.replace(/^no-/, ''))) return notes.addUnknown(line, word, [...flags, ...settings]);
  }
  if (UNRESOLVED.test(rest.slice(0, firstOption).join(''))) notes.unknown.push(line);
}
