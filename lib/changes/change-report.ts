import { counted } from '../core/errors/format';
import { isPlain } from '../core/schema/type-guards';
import type { Color } from '../core/terminal/style';
import { PLAIN } from '../core/terminal/style';
import { formatTable } from '../core/terminal/table';
import type { Change, ChangeEffect } from './change';
import type { ClusterRecord } from './lock/cluster-record';
import { contentsOf, diffContents } from './lock/contents';
import { isSame } from './lock/lock-text';
import { isOfConstructs } from './lock/record-parts';
import { IMAGE_PATH } from './lock/shown-values';
import { STORED, valueLabel } from './lock/stored-values';

/** A cluster with the changes that the program makes to it. */
export interface ChangedCluster {
  /** Its name. */
  readonly name: string;
  /** The cluster as recorded in the lock. */
  readonly deployed: ClusterRecord;
  /** The changes, in order. */
  readonly changes: readonly Change[];
}

const EFFECTS: Readonly<Record<ChangeEffect, string>> = {
  refused: 'refused: it cannot change in a running cluster',
  'needs a runbook': 'needs a runbook',
  'held back': 'held back until the runbook is done',
  'new machines only': 'existing machines are not changed',
  'needs apply.sh': 'updates hosts over SSH, one at a time',
  unknown: 'effect unknown: review before you apply',
  'not compared': 'not compared yet: `kvorum accept` adds it to the lock',
  'stops machines': 'stops the machine, and starts it again',
  'replaces resources': 'Terraform destroys it and creates it again',
  'refused by Terraform': 'refused by Terraform, which would have to destroy it',
  'by hand': 'by hand, in the cloud',
  manual: 'by hand',
  'in place': '',
  'adds or removes nodes': 'adds or removes nodes',
  'replaces nodes': 'replaces nodes, one at a time',
  'disrupts nodes': 'drains nodes, one at a time',
  'runs on nodes': 'bashible runs on every node of its groups',
  'restarts kubelet': 'restarts kubelet, one node at a time',
  'restarts the control plane': 'restarts the control plane, one master at a time',
};

type Mark = '+' | '-' | '~' | '>' | '!' | '?';

const COLORS: Readonly<Record<Mark, Color | undefined>> = {
  '+': 'green',
  '-': 'red',
  '~': 'yellow',
  '>': 'cyan',
  '!': 'red',
  '?': undefined,
};

/** Formats the changes for a terminal or a log. */
export function formatChanges(clusters: readonly ChangedCluster[], style = PLAIN): string {
  const parts = clusters.map((cluster) =>
    [clusterTitle(cluster), ...formatRows(cluster.changes, style).map((row) => `  ${row}`)].join('\n'),
  );
  return `${parts.join('\n\n')}\n`;
}

/** Formats changes in columns. A log gets one line for each, and a terminal gets equal changes in one row. */
export function formatRows(
  changes: readonly Change[],
  style = PLAIN,
  describe: (change: Change) => string = describeEffect,
): readonly string[] {
  const rows = (style.width === undefined ? changes : foldEqualChanges(changes)).map((change) => ({
    cells: [`${markOf(change)} ${whatOf(change)}`, formatValues(change), describe(change)],
    color: COLORS[markOf(change)],
    below: change.rules,
  }));
  return formatTable(rows, style);
}

/** Merges changes that differ only in the name of their subject: `machine master-0, master-1`. */
function foldEqualChanges(changes: readonly Change[]): readonly Change[] {
  const groups = Map.groupBy(changes, (change) => {
    const { subject, property, before, after, rules } = change;
    return JSON.stringify([subject.split(' ')[0], property, before, after, rules, describeEffect(change)]);
  });
  return [...groups.values()].map(([first, ...others]) => ({
    ...first!,
    subject: [first!.subject, ...others.map(({ subject }) => subject.slice(subject.indexOf(' ') + 1))].join(', '),
  }));
}

/** Formats the changes for a merge request. */
export function formatChangesMarkdown(clusters: readonly ChangedCluster[]): string {
  const parts = clusters.map((cluster) => {
    const rows = cluster.changes.map((change) => [
      escapeCell(`${markOf(change)} ${whatOf(change)}`.trim()),
      [formatValues(change), ...(change.rules ?? [])].map(escapeCell).join('<br>'),
      escapeCell(describeEffect(change)),
    ]);
    const table = rows.map((row) => `| ${row.join(' | ')} |`);
    const head = ['| | change | effect |', '|---|---|---|'];
    return [
      `### ${escapeCell(clusterTitle(cluster))}`,
      '',
      ...(rows.length === 0 ? ['No changes.'] : [...head, ...table]),
      '',
    ].join('\n');
  });
  return parts.join('\n');
}

const COUNTED_SEPARATELY: readonly ChangeEffect[] = [
  'refused',
  'needs a runbook',
  'held back',
  'unknown',
  'not compared',
];

/** Whether a person has to make a change. Nobody has asked for the changes of a library update. */
export function isForPerson({ delivery, madeBy }: Change): boolean {
  return delivery === 'person' && madeBy === undefined;
}

/** The summary line, with the number of changes of each kind. */
export function summaryOf(clusters: readonly ChangedCluster[], ifNone = 'The clusters match the program.'): string {
  const changes = clusters.flatMap((cluster) => cluster.changes);
  const count = (effect: ChangeEffect): number => changes.filter((change) => change.effect === effect).length;
  const runbooks = clusters.flatMap((cluster) => runbooksIn(cluster.changes)).length;
  const refused = count('refused');
  const unknown = count('unknown');
  const notCompared = count('not compared');
  const others = changes.filter(({ effect }) => !COUNTED_SEPARATELY.includes(effect));
  const byHand = others.filter(isForPerson).length;
  const ordinary = others.length - byHand;
  const parts = [
    ...(refused === 0 ? [] : [`${refused} refused`]),
    ...(runbooks === 0 ? [] : [`${runbooks} ${runbooks === 1 ? 'runbook' : 'runbooks'}`]),
    ...(unknown === 0 ? [] : [`${unknown} with an unknown effect`]),
    ...(byHand === 0 ? [] : [`${byHand} to make by hand`]),
    ...(ordinary === 0 ? [] : [`${ordinary} ordinary ${ordinary === 1 ? 'change' : 'changes'}`]),
    ...(notCompared === 0 ? [] : [`${notCompared} not compared`]),
  ];
  return parts.length === 0 ? ifNone : `${parts.join(', ')}.`;
}

/** A change in one line: `masters 3 -> 1`. */
export function describeChange(change: Change): string {
  return [whatOf(change).replace('  ', ' '), formatValues(change)].filter((text) => text !== '').join(' ');
}

/** The runbooks that changes need. */
export function runbooksIn(changes: readonly Change[]): readonly string[] {
  return [...new Set(changes.flatMap(({ effect, runbook }) => (effect === 'needs a runbook' ? (runbook ?? []) : [])))];
}

/** These runbooks remove hosts that may be down, and other runbooks need every host. */
const FIRST_RUNBOOKS = ['replace-master', 'remove-nodes'];

/** Tells which edit to apply first. Undefined unless the changes need several runbooks. */
export function describeRunbookConflict(name: string, changes: readonly Change[]): string | undefined {
  const runbooks = runbooksIn(changes);
  if (runbooks.length < 2) return undefined;
  const first = FIRST_RUNBOOKS.find((runbook) => runbooks.includes(runbook)) ?? runbooks[0];
  const list = (isFirst: boolean): string =>
    changes
      .filter(({ effect, runbook }) => effect === 'needs a runbook' && (runbook === first) === isFirst)
      .map(describeChange)
      .join('; ');
  return (
    `${name} needs ${runbooks.join(' and ')}: make these changes one at a time. ` +
    `Apply this first: ${list(true)}. Until that is recorded, revert this in the program: ${list(false)}`
  );
}

/** A cluster in a few words: `kubeadm 1.34.3, 3 masters`. */
export function describeShape(record: ClusterRecord): string {
  const { platform, version = '', masters } = record;
  const size = isOfConstructs(record) ? 'single constructs' : `${masters} ${masters === 1 ? 'master' : 'masters'}`;
  return `${`${platform} ${version}`.trim()}, ${size}`;
}

function clusterTitle({ name, deployed, changes }: ChangedCluster): string {
  return `${name} (${describeShape(deployed)})${changes.length === 0 ? ': nothing changes' : ''}`;
}

function markOf({ effect, property, before, after }: Change): Mark {
  if (effect === 'refused') return '!';
  if (effect === 'needs a runbook') return '>';
  if (effect === 'not compared') return '?';
  if (property !== undefined) return '~';
  return before === undefined && after !== undefined ? '+' : after === undefined && before !== undefined ? '-' : '~';
}

function whatOf({ subject, property }: Change): string {
  return property === undefined ? subject : `${subject}  ${property.replace(/^spec\.(?:settings\.)?/, '')}`;
}

function formatValues({ property, before, after, effect, rules }: Change): string {
  if (effect === 'not compared') return '';
  if (rules !== undefined) return summarizeRules(rules, before === STORED.none, after === STORED.none);
  if (IMAGE_PATH.test(property ?? '') && (before ?? after) !== undefined)
    return [before, after].map(formatValue).join(' -> ');
  const isOneMissing = before === undefined || after === undefined;
  if (isOneMissing && (property === undefined || before === after)) return '';
  if (isPlain(before) && isPlain(after)) return formatDifferingFields(before, after);
  const label = (value: unknown): unknown => valueLabel(property ?? '', value);
  return entriesThatDiffer(before, after) ?? fromTo(label(before), label(after));
}

/** `1 rule removed, 2 rules added`. The rules themselves are too long for a cell. */
function summarizeRules(lines: readonly string[], wasOff: boolean, isOff: boolean): string {
  const [removed = 0, added = 0] = ['-', '+'].map(
    (sign) => lines.filter((one) => one.startsWith(`${sign} rules`)).length,
  );
  if (wasOff) return `none -> ${counted(added, 'rule')}`;
  if (isOff) return `${counted(removed, 'rule')} -> none`;
  return [
    ...(removed === 0 ? [] : [`${counted(removed, 'rule')} removed`]),
    ...(added === 0 ? [] : [`${counted(added, 'rule')} added`]),
    ...(lines.length === removed + added ? [] : ['other options']),
  ].join(', ');
}

/** The lines that were added to or removed from a string, such as a Corefile. Undefined for values of one line, or if none was. */
function linesThatDiffer(before: unknown, after: unknown): string | undefined {
  if (typeof before !== 'string' || typeof after !== 'string' || !`${before}${after}`.includes('\n')) return undefined;
  const [from = [], to = []] = [before, after].map((text) => text.match(/\S(?:.*\S)?/g) ?? []);
  const without = (lines: readonly string[], others: readonly string[]): readonly string[] => {
    const counts = new Map([...Map.groupBy(others, (line) => line)].map(([line, { length }]) => [line, length]));
    return lines.filter((line) => counts.set(line, (counts.get(line) ?? 0) - 1).get(line)! < 0);
  };
  const lines = [
    ...without(from, to).map((line) => `- ${JSON.stringify(line)}`),
    ...without(to, from).map((line) => `+ ${JSON.stringify(line)}`),
  ];
  const more = lines.length > MOST_LINES ? ` and ${lines.length - MOST_LINES} more lines` : '';
  return lines.length === 0 ? undefined : lines.slice(0, MOST_LINES).join(' ') + more;
}

/** The entries that were added to or removed from a list. Undefined for other values, or if only the order differs. */
function entriesThatDiffer(before: unknown, after: unknown): string | undefined {
  const [from, to] = [before, after].map((value, i) => value ?? (needsEntries(i === 0 ? after : before) ? [] : value));
  if (!Array.isArray(from) || !Array.isArray(to)) return undefined;
  const without = (list: readonly unknown[], other: readonly unknown[]): readonly unknown[] =>
    list.filter((entry) => !other.some((one) => isSame(one, entry)));
  const gone = without(from, to);
  const come = without(to, from);
  // Entries are not truncated, because two of them may differ only at the end.
  const parts = [
    ...gone.map((entry) => `- ${formatInFull(entry)}`),
    ...come.map((entry) => `+ ${formatInFull(entry)}`),
  ];
  return parts.length === 0 ? undefined : parts.join(' ');
}

/** Whether a list that is added or removed as a whole would be truncated on one line. */
function needsEntries(value: unknown): boolean {
  return Array.isArray(value) && (value.some(isPlain) || formatValue(value).length > LONGEST);
}

/** Shows only the fields in which two objects differ: `count 2 -> 4`. */
function formatDifferingFields(before: object, after: object): string {
  return diffContents(contentsOf(before), contentsOf(after))
    .map(({ property, before: from, after: to }) => `${property} ${entriesThatDiffer(from, to) ?? fromTo(from, to)}`)
    .join(', ');
}

const LONGEST = 40;
const MOST_LINES = 12;

/** How many characters of the common prefix of two long values are shown. */
const CONTEXT = 10;

/** Formats two values. Long values with a common prefix are shown from where they differ. */
function fromTo(before: unknown, after: unknown): string {
  const lines = linesThatDiffer(before, after);
  if (lines !== undefined) return lines;
  const from = formatValue(before);
  const to = formatValue(after);
  let same = 0;
  while (same < from.length && from[same] === to[same]) same += 1;
  const isHidden = from !== to && truncate(from) === truncate(to);
  return [from, to].map((text) => truncate(isHidden ? `...${text.slice(same - CONTEXT)}` : text)).join(' -> ');
}

/** Formats a value on one line, with all its fields. */
export function formatInFull(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatInFull).join(', ')}]`;
  if (!isPlain(value)) return formatValue(value);
  const fields = Object.entries(value).map(([key, inner]) => `${key}: ${formatInFull(inner)}`);
  return `{${fields.join(', ')}}`;
}

/** Formats a value on one line. For an object, only the keys are shown. */
function formatValue(value: unknown): string {
  if (value === undefined || value === null) return 'none';
  if (isPlain(value)) return `{${Object.keys(value).join(', ')}}`;
  return typeof value === 'string' && /^.+$/.test(value) ? value : JSON.stringify(value);
}

function truncate(text: string): string {
  return text.length > LONGEST ? `${text.slice(0, LONGEST - 3)}...` : text;
}

export function describeEffect({ effect, runbook, note, madeBy }: Omit<Change, 'subject'>): string {
  const words = effect === 'needs a runbook' ? `needs a runbook: ${runbook}` : EFFECTS[effect];
  return [words, note, madeBy && `by ${madeBy}, not by you`]
    .filter((text) => text !== undefined && text !== '')
    .join('; ');
}

function escapeCell(text: string): string {
  return text.replace(/[\\`*_<>[\]|]/g, '\\$&').replace(/\s+/g, ' ');
}
