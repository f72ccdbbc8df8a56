import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { FindingType } from '../../core/errors/finding-type';
import { isPlain } from '../../core/schema/check-schema';
import { MACHINE } from '../codes/machine';
import type { FactOfType, MachineFact } from '../config/machine-facts';
import { isSameContent } from './content';
import type { Entry, EntryKind, MergedEntry } from './entry';
import { PathSpace } from './path-space';

/**
 * How a field that two parts set is merged:
 *
 * - `union`: the items of both, each once.
 * - `concat`: the items of both.
 * - `named`: the items of both; items with the same name must be equal.
 */
type FieldRule = 'union' | 'concat' | 'named';

interface KindRules {
  /** The name of the entry in messages. */
  readonly noun: string;
  /** Entries of kinds that share a namespace cannot have the same key. */
  readonly space: string;
  readonly conflict: FindingType;
  /** Other fields must be equal. */
  readonly fields: Readonly<Record<string, FieldRule>>;
  /** Whether a part that omits a field accepts another part's value. @default true */
  readonly fills?: boolean;
}

const RULES: Readonly<Record<EntryKind, KindRules>> = {
  files: { noun: 'path', space: 'path', conflict: MACHINE.pathConflict, fields: { append: 'concat' }, fills: false },
  directories: { noun: 'path', space: 'path', conflict: MACHINE.pathConflict, fields: {} },
  links: { noun: 'path', space: 'path', conflict: MACHINE.pathConflict, fields: {}, fills: false },
  trees: { noun: 'tree', space: 'tree', conflict: MACHINE.pathConflict, fields: {}, fills: false },
  users: {
    noun: 'user',
    space: 'user',
    conflict: MACHINE.userConflict,
    fields: { groups: 'union', ssh_authorized_keys: 'union', ssh_authorized_keys_local: 'union' },
  },
  groups: { noun: 'group', space: 'group', conflict: MACHINE.userConflict, fields: {} },
  units: { noun: 'unit', space: 'unit', conflict: MACHINE.unitConflict, fields: { dropins: 'named' } },
  disks: { noun: 'disk', space: 'disk', conflict: MACHINE.deviceConflict, fields: {}, fills: false },
  raid: { noun: 'RAID', space: 'raid', conflict: MACHINE.deviceConflict, fields: {}, fills: false },
  filesystems: { noun: 'device', space: 'filesystem', conflict: MACHINE.deviceConflict, fields: {}, fills: false },
  luks: { noun: 'volume', space: 'luks', conflict: MACHINE.deviceConflict, fields: {}, fills: false },
  kernel_arguments: { noun: 'kernel argument', space: 'kernel', conflict: MACHINE.settingConflict, fields: {} },
  settings: { noun: '', space: 'setting', conflict: MACHINE.settingConflict, fields: {} },
};

/** All entries of the parts of a machine, merged. */
export class MachineEntries {
  private readonly byKey = new Map<string, MergedEntry>();
  private readonly byKind = new Map<EntryKind, Map<string, MergedEntry>>();
  private hosts: string | undefined;
  private readonly paths = new PathSpace();
  private readonly given: Entry[] = [];
  private readonly defaults: Entry[] = [];
  /** Defaults that depend on all other entries, and are replaced when those change. */
  public derived: readonly Entry[] = [];

  /** The merged entries of a kind, in the order in which they were first added. Defaults come last. */
  public ofKind(kind: EntryKind): readonly MergedEntry[] {
    const defaults = this.activeDefaults().filter((entry) => entry.kind === kind);
    return [...(this.byKind.get(kind)?.values() ?? []), ...defaults.map((entry) => merge(undefined, entry).merged)];
  }

  private activeDefaults(): readonly Entry[] {
    return [...this.defaults, ...this.derived].filter(
      ({ kind, key, yieldsTo = key }) => !this.has(kind, key) && !this.has(kind, yieldsTo),
    );
  }

  /** The facts of a type that the parts have declared, in order. */
  public facts<T extends MachineFact['type']>(type: T): readonly FactOfType<T>[] {
    return this.ofKind('settings')
      .map(({ value }) => value.value)
      .filter((claimed): claimed is FactOfType<T> => isPlain(claimed) && claimed.type === type);
  }

  /** The text of the hosts file. */
  public get hostsFile(): string {
    this.hosts ??= renderHostsFile(this.ofKind('settings'));
    return this.hosts;
  }

  /** Whether an entry has been added. */
  public has(kind: EntryKind, key: string): boolean {
    return this.byKey.has(`${RULES[kind].space} ${key}`);
  }

  /** The entries of one part, without the hosts file, which all parts share. */
  public layerOf(part: string): MachineEntries {
    return this.only((entry) => entry.part === part && !isOfHostsFile(entry));
  }

  /** The entries outside the layers: those of one part, and the hosts file. */
  public baseOf(part: string): MachineEntries {
    return this.only((entry) => entry.part === part || isOfHostsFile(entry));
  }

  private only(isMeant: (entry: Entry) => boolean): MachineEntries {
    const own = new MachineEntries();
    own.add([...this.given, ...this.activeDefaults()].filter(isMeant));
    return own;
  }

  /** Whether there are no entries to write. */
  public get isEmpty(): boolean {
    return [...this.byKey.values()].every((entry) => entry.kind === 'settings');
  }

  /**
   * Adds entries, all or none.
   *
   * @returns The conflicts with existing entries; if there are any, nothing is added.
   */
  public add(all: readonly Entry[]): readonly Diagnostic[] {
    const entries = all.filter(({ yieldsTo }) => yieldsTo === undefined);
    const added = new Map<string, MergedEntry>();
    const problems: Diagnostic[] = [];
    for (const entry of entries) {
      const id = `${RULES[entry.kind].space} ${entry.key}`;
      const { merged, differing } = merge(added.get(id) ?? this.byKey.get(id), entry);
      if (differing.length > 0) problems.push(conflictProblem(entry, differing));
      added.set(id, merged);
    }
    if (problems.length === 0) problems.push(...this.paths.add(added.values()));
    if (problems.length > 0) return problems;
    for (const [id, entry] of added) this.set(id, entry);
    this.hosts = undefined;
    for (const entry of entries) this.given.push(entry);
    this.defaults.push(...all.filter(({ yieldsTo }) => yieldsTo !== undefined));
    return [];
  }

  private set(id: string, entry: MergedEntry): void {
    this.byKey.set(id, entry);
    const ofKind = this.byKind.get(entry.kind) ?? new Map<string, MergedEntry>();
    this.byKind.set(entry.kind, ofKind.set(id, entry));
  }
}

function isOfHostsFile({ value }: Entry): boolean {
  return value.hosts === true || value.hostName !== undefined;
}

interface Difference {
  readonly field: string;
  readonly part: string;
}

function merge(
  before: MergedEntry | undefined,
  entry: Entry,
): { readonly merged: MergedEntry; readonly differing: readonly Difference[] } {
  const { kind, key, value, part } = entry;
  const ownOrigins = Object.fromEntries(Object.keys(value).map((field) => [field, part]));
  if (before === undefined) return { merged: { kind, key, value, origins: ownOrigins }, differing: [] };
  const { fields, fills = true } = RULES[kind];
  const differing: Difference[] = [];
  const differs = (field: string): unknown =>
    differing.push({ field, part: before.origins[field] ?? Object.values(before.origins)[0] ?? '' });
  if (before.kind !== kind) differs('kind');
  const result: Record<string, unknown> = { ...before.value };
  const mayFill = fills || onlyAppends(before.value) || onlyAppends(value);
  for (const field of new Set([...Object.keys(before.value), ...Object.keys(value)])) {
    const a = before.value[field];
    const b = value[field];
    if (b === undefined || a === undefined) {
      if (!mayFill && fields[field] === undefined) differs(field);
      result[field] = a ?? b;
      continue;
    }
    const both = bothOf(fields[field], a, b);
    if (both === undefined) differs(field);
    else result[field] = both;
  }
  if (differing.length === 0 && contradictsMask(result) && !contradictsMask(before.value) && !contradictsMask(value)) {
    differs('mask');
  }
  return { merged: { kind, key, value: result, origins: { ...ownOrigins, ...before.origins } }, differing };
}

/** Whether a unit is both masked and used: a masked unit has no contents and cannot be enabled. */
function contradictsMask({ mask, enabled, contents }: Readonly<Record<string, unknown>>): boolean {
  return mask === true && (enabled === true || contents !== undefined);
}

/** Whether a part only appends to a file, whose contents come from another part or the image. */
function onlyAppends(value: Readonly<Record<string, unknown>>): boolean {
  return Object.keys(value).every((field) => field === 'path' || field === 'append');
}

/** The merged value of two parts; undefined if they conflict. */
function bothOf(rule: FieldRule | undefined, a: unknown, b: unknown): unknown {
  if (rule === undefined || !Array.isArray(a) || !Array.isArray(b)) return isSameEntryValue(a, b) ? a : undefined;
  const first = a as readonly unknown[];
  const second = b as readonly unknown[];
  if (rule === 'concat') return [...first, ...second];
  const nameOf = (item: unknown): unknown => (isPlain(item) ? item.name : item);
  const fresh = second.filter((item) => !first.some((other) => nameOf(other) === nameOf(item)));
  const clashes = second.some((item) =>
    first.some((other) => nameOf(other) === nameOf(item) && !isSameEntryValue(other, item)),
  );
  return clashes ? undefined : [...first, ...fresh];
}

function isSameEntryValue(a: unknown, b: unknown): boolean {
  if (isSameContent(a, b)) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => isSameEntryValue(item, b[i]));
  if (!isPlain(a) || !isPlain(b)) return false;
  const keys = new Set([...Object.keys(a), ...Object.keys(b)]);
  return [...keys].every((key) => isSameEntryValue(a[key], b[key]));
}

function conflictProblem({ kind, key, part }: Entry, differing: readonly Difference[]): Diagnostic {
  const { noun, conflict: code } = RULES[kind];
  const others = [...new Set(differing.map((d) => d.part))];
  const fields = differing.map((d) => d.field).join(', ');
  const subject = noun === '' ? key : `the ${noun} ${key}`;
  const isAlone = others.every((other) => other === part);
  const by = isAlone
    ? `twice by the part ${part}, differently`
    : `differently by the parts ${others.join(' and ')} and ${part}`;
  const message = `${subject} is described ${by}`;
  return problem(code, noun === '' ? key : `${noun} ${key}`, message, { given: `they differ in ${fields}` });
}

// The entries that every image has.
const LOOPBACK = ['127.0.0.1 localhost localhost.localdomain', '::1 localhost localhost.localdomain'];

/**
 * Renders the hosts file from the entries of all parts.
 *
 * @param settings The settings of the machine, which include its host names.
 */
function renderHostsFile(settings: readonly MergedEntry[]): string {
  const byAddress = new Map<unknown, string>();
  for (const { address, hostName } of settings.map(({ value }) => value)) {
    if (typeof hostName === 'string')
      byAddress.set(address, `${byAddress.get(address) ?? String(address)} ${hostName}`);
  }
  const lines = [...byAddress.values()];
  return `${[...LOOPBACK, ...lines].join('\n')}\n`;
}
