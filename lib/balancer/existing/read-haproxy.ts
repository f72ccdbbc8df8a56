import { CORE } from '../../core/errors/codes';
import type { FindingType } from '../../core/errors/finding-type';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, itemsAt } from '../../core/schema/fields-at';
import { BALANCER, HAPROXY } from '../codes';
import { keywordOf, SECTIONS } from '../extra-lines';
import { configurationAdvice } from '../haproxy/advice';
import type { HaproxyProps } from '../haproxy/sections';
import { validateConfiguration } from '../haproxy/validate';
import { BALANCER_FILE } from './codes';
import type { ConfigLine } from './config-notes';
import { ConfigNotes, splitConfigLines } from './config-notes';
import type { SectionType } from './haproxy-section';
import { schemaAt, SectionReader } from './haproxy-section';
import { asInUse } from './tolerated';

/** haproxy.cfg as a model. */
export interface HaproxyReading {
  /** The whole file, unless `notes.unfit` has lines. */
  readonly props: HaproxyProps;
  readonly notes: ConfigNotes;
  /** The settings that the model writes differently, with the same meaning. */
  readonly rewordings: readonly string[];
}

interface Section {
  readonly header: ConfigLine;
  readonly lines: ConfigLine[];
}

const WORD = /#|(?:"(?:[^"\\]|\\.){0,2048}"|'[^']{0,2048}'|\\.|[^\s#]){1,4096}/g;
const OF_CHECKS = /^(?:(?:http|tcp)-check|option (?:httpchk|tcp-check|log-health-checks))$/;
// These findings hold even if the model could not represent some lines.
const ALWAYS_SOUND: readonly FindingType[] = [HAPROXY.repeatedName, HAPROXY.unknownBackend];
// A line with one of these keywords may supply what the finding reports as missing, if the model could not represent
// that line.
const DEPENDS_ON: ReadonlyMap<FindingType, RegExp> = new Map([
  [HAPROXY.noTimeout, /^timeout/],
  [HAPROXY.shortTunnel, /^timeout/],
  [HAPROXY.noLog, /^log/],
  [HAPROXY.noVerify, /verify|ca-file/],
  [BALANCER.noServers, /^(?:server|http-request|redirect|stats|stick-table)/],
]);

// The default fixes of these findings refer to props, which a file does not have.
const FIX_IN_FILE: ReadonlyMap<FindingType, string> = new Map([
  [HAPROXY.httpOptionInTcp, 'move it into the sections with mode http'],
  [HAPROXY.shortTunnel, 'add `timeout tunnel 1h`'],
  [HAPROXY.noVerify, 'add `verify required ca-file FILE` to the server'],
  [HAPROXY.unverifiedChecks, 'replace `verify none` with `verify required ca-file FILE`'],
  [HAPROXY.plainCheck, 'add `check-ssl` and `verify` to each server'],
  [HAPROXY.blindCheck, 'for API servers: add `option httpchk GET /readyz`, and `check check-ssl` to each server'],
]);

/** Parses and validates an haproxy configuration. */
export function readHaproxy(text: string): HaproxyReading {
  const notes = new ConfigNotes();
  const rewordings = new Set<string>();
  const readers: Record<SectionType, SectionReader[]> = { global: [], defaults: [], frontends: [], backends: [] };
  const add = (type: SectionType, { header, lines }: Section, fields: Fields = {}): void => {
    const reader = new SectionReader(type, 'name' in fields ? `${type}[${readers[type].length}]` : type, notes);
    Object.assign(reader.fields, fields);
    notes.places.set(reader.at, header);
    reader.read(lines);
    readers[type].push(reader);
  };
  let isSimple = true;
  for (const section of sectionsOf(text, notes)) {
    const { header, lines } = section;
    const [type, name = '', more] = header.words;
    const isLate = type === 'defaults' && readers.frontends.length + readers.backends.length > 0;
    if (more !== undefined || isLate || ((type === 'global' || type === 'defaults') && readers[type].length > 0)) {
      notes.unfit.push(header);
      isSimple = false;
    }
    if (type === 'global' || type === 'defaults') add(type, section);
    else if (type === 'frontend') add('frontends', section, { name, bind: [] });
    else if (type === 'backend') add('backends', section, { name });
    else if (type !== 'listen') notes.unfit.push(header);
    else if (!lines.some(({ words }) => words[0] === 'server')) {
      add('frontends', section, { name, bind: [] });
      rewordings.add(`listen ${name} has no servers, and is written as a frontend`);
    } else {
      const front = lines.filter((line) => belongsTo('frontends', line));
      const back = lines.filter(
        (line) => belongsTo('backends', line) || OF_CHECKS.test(keywordOf(line.words.join(' '))),
      );
      const taken = new Set([...front, ...back]);
      for (const line of lines) if (!taken.has(line)) notes.unfit.push(line);
      add('frontends', { header, lines: front }, { name: `${name}-clients`, bind: [], default_backend: name });
      add('backends', { header, lines: back }, { name });
      rewordings.add(`listen ${name} is written as the frontend ${name}-clients and the backend ${name}`);
    }
  }
  for (const backend of readers.backends) {
    if (moveTlsToChecks(backend, readers.defaults[0], notes))
      rewordings.add(
        'check-ssl and the request of option httpchk are written as http-check lines, which need haproxy 2.2',
      );
    else if (backend.fields.httpchk ?? readers.defaults[0]?.fields.httpchk)
      rewordings.add('the request of the health check is written as http-check send, which needs haproxy 2.2');
  }
  const props = {
    global: readers.global[0]?.fields,
    defaults: readers.defaults[0]?.fields,
    frontends: readers.frontends.map(({ fields }) => fields),
    backends: readers.backends.map(({ fields }) => ({ ...fields, server: fields.server ?? [] })),
  } as unknown as HaproxyProps;
  validateNote(props, notes, isSimple);
  return { props, notes, rewordings: [...rewordings] };
}

function sectionsOf(text: string, notes: ConfigNotes): readonly Section[] {
  const sections: Section[] = [];
  for (const line of splitConfigLines(text, WORD, '#')) {
    const [keyword = ''] = line.words;
    if (SECTIONS.includes(keyword)) sections.push({ header: line, lines: [] });
    else if (keyword.startsWith('.')) notes.unfit.push(line);
    else if (sections.length > 0) sections.at(-1)!.lines.push(line);
    else
      notes.problems.push({
        type: BALANCER_FILE.haproxySyntax,
        details: { message: 'the line is outside any section' },
        span: line,
      });
  }
  return sections;
}

function belongsTo(type: SectionType, { words }: ConfigLine): boolean {
  return schemaAt(type, ...keywordOf(words.join(' ')).split(' ')) !== undefined;
}

/** Moves the TLS setting from each server to the check requests, where the model keeps it. Returns whether any server used TLS. */
function moveTlsToChecks(
  { fields, checkedByTls }: SectionReader,
  defaults: SectionReader | undefined,
  notes: ConfigNotes,
): boolean {
  const lines = [...checkedByTls, ...(defaults?.checkedByTls ?? [])];
  if (lines.length === 0) return false;
  const hasOtherCheck =
    fieldAt(fields, 'option', 'ssl-hello-chk') === true ||
    itemsAt(fields, 'extra').some((line) => /^(?:http-check|option \S{1,20}(?:chk|-check)\b)/.test(String(line)));
  const requests = (hasOtherCheck ? undefined : (fields.httpchk ?? defaults?.fields.httpchk)) as
    readonly Fields[] | undefined;
  const isOfAll =
    lines.some(({ words }) => words[0] === 'default-server') || lines.length === itemsAt(fields, 'server').length;
  if (requests === undefined || !isOfAll) for (const line of lines) notes.unfit.push(line);
  if (requests !== undefined) fields.httpchk = requests.map((request) => ({ ...request, ssl: true }));
  return true;
}

function validateNote(props: HaproxyProps, notes: ConfigNotes, isSimple: boolean): void {
  const unread = [...notes.unfit, ...notes.unknown].map(({ words }) => words.join(' '));
  // With conditional blocks, it is unknown which lines apply.
  if (unread.some((line) => line.startsWith('.'))) return;
  const doubtful = [...DEPENDS_ON]
    .filter(([, pattern]) => unread.some((line) => pattern.test(line)))
    .map(([type]) => type);
  const isHttpBackend = (name: string | undefined): boolean =>
    (props.backends?.find((backend) => backend.name === name)?.mode ?? props.defaults?.mode) === 'http';
  for (const found of [...validateConfiguration(props), ...configurationAdvice(props)]) {
    const fix = FIX_IN_FILE.get(found.type) ?? found.details.fix;
    const placed = notes.placed(asInUse({ ...found, details: { ...found.details, fix } }));
    // haproxy lets a frontend in TCP mode pass connections to a backend in HTTP mode.
    const isUpgrade = found.type === HAPROXY.otherMode && isHttpBackend(found.details.given);
    if (isUpgrade || [HAPROXY.badLine, CORE.wrongFormat].includes(found.type)) notes.unfit.push(placed.span);
    else if (isSimple ? !doubtful.includes(found.type) : ALWAYS_SOUND.includes(found.type)) notes.problems.push(placed);
  }
}
