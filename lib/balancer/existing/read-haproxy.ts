import { CORE } from '../../core/errors/codes';
import type { FindingType } from '../../core/errors/finding-type';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, itemsAt } from '../../core/schema/fields-at';
import { BALANCER, HAPROXY } from '../codes';
import { keywordOf } from '../extra-lines';
import type { HaproxyProps } from '../haproxy/sections';
import { BALANCER_FILE } from './codes';
import type { ConfigLine } from './config-notes';
import { ConfigNotes } from './config-notes';
import type { Proxy, Section } from './haproxy-proxies';
import { readProxies, splitSections, textOf } from './haproxy-proxies';
import type { SectionType } from './haproxy-section';
import { schemaAt, SectionReader } from './haproxy-section';
import { validateSyntax } from './haproxy-syntax';
import { asInUse, validateInUse } from './tolerated';
import type { OtherFiles } from './validate-proxies';
import { validateProxies } from './validate-proxies';

/** haproxy.cfg as a model. */
export interface HaproxyReading {
  /** The whole file, unless `notes.unfit` has lines. */
  readonly props: HaproxyProps;
  readonly notes: ConfigNotes;
  /** All proxies of the file, also those that the model cannot express. Empty if they depend on conditions. */
  readonly proxies: readonly Proxy[];
  /** The settings that the model writes differently, with the same meaning. */
  readonly rewordings: readonly string[];
}

const OF_CHECKS = /^(?:(?:http|tcp)-check|option (?:httpchk|tcp-check|log-health-checks))$/;
// The model does not have the order of lines, so `validateProxies` finds these.
const OF_PROXIES: readonly FindingType[] = [
  ...[HAPROXY.unknownBackend, HAPROXY.replacedCheck, HAPROXY.noVerify],
  ...[HAPROXY.unverifiedChecks, HAPROXY.plainCheck, HAPROXY.blindCheck],
];
// A line with one of these keywords may supply what the finding reports as missing, if the model could not represent
// that line.
const DEPENDS_ON: ReadonlyMap<FindingType, RegExp> = new Map([
  [HAPROXY.noTimeout, /^timeout/],
  [HAPROXY.shortTunnel, /^timeout/],
  [HAPROXY.noLog, /^log/],
  [BALANCER.noServers, /^(?:server|http-request|redirect|stats|stick-table)/],
]);

// The default fixes of these findings refer to props, which a file does not have.
const FIX_IN_FILE: ReadonlyMap<FindingType, string> = new Map([
  [HAPROXY.httpOptionInTcp, 'move it into the sections with mode http'],
  [HAPROXY.shortTunnel, 'add `timeout tunnel 1h`'],
  [HAPROXY.noLog, 'add `log global` to the section and a `log` line to global, or remove the option'],
  [HAPROXY.sharedName, 'rename the backend, also in `default_backend` and `use_backend`'],
  [BALANCER.noServers, 'add `server` lines, or remove the backend'],
]);

/** Parses and validates an haproxy configuration. */
export function readHaproxy(text: string, others: OtherFiles = { backends: [], hasDefaults: false }): HaproxyReading {
  const notes = new ConfigNotes();
  const { sections, conditions, strays } = splitSections(text);
  for (const span of strays)
    notes.problems.push({
      type: BALANCER_FILE.haproxySyntax,
      details: { message: 'the line is outside any section' },
      span,
    });
  for (const line of conditions) for (const lines of [notes.unfit, notes.unknown]) lines.push(line);
  const rewordings = new Set<string>();
  const readers: Record<SectionType, SectionReader[]> = { global: [], defaults: [], frontends: [], backends: [] };
  const add = (type: SectionType, { header, lines }: Section, fields: Fields = {}): void => {
    const reader = new SectionReader(type, 'name' in fields ? `${type}[${readers[type].length}]` : type, notes);
    Object.assign(reader.fields, fields);
    notes.places.set(reader.at, header);
    reader.read(lines);
    readers[type].push(reader);
  };
  let isSimple = !others.hasDefaults;
  for (const section of sections) {
    validateSyntax(section, notes);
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
      const { front, back } = splitListen(lines);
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
  // With conditional blocks, it is unknown which lines apply.
  const proxies = conditions.length > 0 ? [] : readProxies(sections);
  if (conditions.length === 0) {
    validateModel(props, notes, isSimple);
    for (const found of validateProxies(sections, proxies, others)) notes.problems.push(found);
  }
  return { props, notes, proxies, rewordings: [...rewordings] };
}

/** The lines of a `listen` section that the model writes into its frontend and into its backend. */
export function splitListen(lines: readonly ConfigLine[]): Record<'front' | 'back', readonly ConfigLine[]> {
  return {
    front: lines.filter((line) => belongsTo('frontends', line)),
    back: lines.filter((line) => belongsTo('backends', line) || OF_CHECKS.test(keywordOf(textOf(line)))),
  };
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

function validateModel(props: HaproxyProps, notes: ConfigNotes, isSimple: boolean): void {
  const sections = [props.defaults ?? {}, ...props.frontends, ...(props.backends ?? [])];
  const unread = [...notes.unfit.map(textOf), ...sections.flatMap(({ extra = [] }) => extra)];
  const doubtful = [...DEPENDS_ON]
    .filter(([, pattern]) => unread.some((line) => pattern.test(line)))
    .map(([type]) => type);
  const isHttpBackend = (name: string | undefined): boolean =>
    (props.backends?.find((backend) => backend.name === name)?.mode ?? props.defaults?.mode) === 'http';
  for (const found of validateInUse(props)) {
    if (OF_PROXIES.includes(found.type)) continue;
    const fix = FIX_IN_FILE.get(found.type) ?? found.details.fix;
    const placed = notes.placed(asInUse({ ...found, details: { ...found.details, fix } }));
    // haproxy lets a frontend in TCP mode pass connections to a backend in HTTP mode.
    const isUpgrade = found.type === HAPROXY.otherMode && isHttpBackend(found.details.given);
    if (isUpgrade || [HAPROXY.badLine, CORE.wrongFormat].includes(found.type)) notes.unfit.push(placed.span);
    // A repeated name is a problem even if the model could not represent some lines.
    else if (isSimple ? !doubtful.includes(found.type) : found.type === HAPROXY.repeatedName)
      notes.problems.push(placed);
  }
}
