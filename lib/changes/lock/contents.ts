import { digestOf } from '../../core/digest';
import { propertyPath } from '../../core/errors/format';
import { diffFields } from '../../core/schema/diff';
import { isPlain } from '../../core/schema/type-guards';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ClusterRecord } from './cluster-record';
import { isSame } from './lock-text';

/** The values of an object, by path: `spec.kubelet.maxPods`. */
export type Contents = Readonly<Record<string, unknown>>;

/** Fields that name an object, and therefore never differ. */
const IDENTITY = ['apiVersion', 'kind', 'metadata.name', 'metadata.namespace'];

const DIGITS = 8;
const LONGEST = 100;
/** Enough for about a hundred networks. A longer line in the lock cannot be reviewed. */
const LONGEST_LIST = 2000;
/** For objects that the library does not know, deeper paths add little information and would grow the lock. */
const DEEPEST = 3;

/** The contents of an object that the library generated. Values are included, so that a plan can show them. */
export function contentsOf(document: unknown): Contents {
  return leavesOf(document, Infinity, toLockValue);
}

/** The contents of an object that the program created itself. Only digests are stored, because any value may be secret. */
export function digestsIn(document: unknown): Contents {
  return leavesOf(document, DEEPEST, digestMark);
}

/** All values of an object in full, secrets included. */
export function valuesIn(document: unknown): Contents {
  return leavesOf(document, Infinity, (value) => value);
}

/** A path of an object whose recorded value differs. */
export interface ChangedValue {
  readonly property: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** Lists the paths at which two contents differ, in alphabetical order. */
export function diffContents(before: Contents, after: Contents, isEqual = isSame): readonly ChangedValue[] {
  return diffFields({ path: [], before, after }, { isEqual, shouldSplit: () => false })
    .map(({ path, ...values }) => ({ property: path.join(), ...values }))
    .sort((a, b) => (a.property < b.property ? -1 : 1));
}

/** Drops each path that contains another changed path. Reporting that an object was or became empty adds nothing. */
export function keepInnermostPaths(changed: readonly ChangedValue[]): readonly ChangedValue[] {
  return changed.filter(
    (outer) => !changed.some((other) => other !== outer && isWithin(other.property, outer.property)),
  );
}

/** Whether a path equals another path or is below it. */
export function isWithin(inner: string, outer: string): boolean {
  return inner.startsWith(outer) && /^(?:$|[.[])/.test(inner.slice(outer.length));
}

/** Whether a value is the digest of a longer value, and therefore not worth showing. */
export function isDigest(value: unknown): boolean {
  return typeof value === 'string' && /^#[0-9a-f]{8}$/.test(value);
}

/** Whether two recorded values are the same. One release may store a digest where another stores the full value. */
export function isSameOrItsDigest(a: unknown, b: unknown): boolean {
  return isSame(a, b) || (a !== undefined && b !== undefined && (a === digestMark(b) || b === digestMark(a)));
}

/** The recorded contents of an object, or undefined if they were not recorded. */
export function recordedContents({ contents = {}, held }: ClusterRecord, object: string): Contents | undefined {
  if (Object.hasOwn(contents, object)) return contents[object];
  const holder = Object.values(held).find((values) => Object.hasOwn(values, object));
  return holder === undefined ? undefined : contentsOf(holder[object]);
}

function leavesOf(document: unknown, deepest: number, leaf: (value: unknown) => unknown): Contents {
  const found: Record<string, unknown> = {};
  const visit = (value: unknown, at: string, depth: number): void => {
    const entries = depth < deepest ? entriesOf(value) : undefined;
    if (entries === undefined) {
      if (!IDENTITY.includes(at)) found[at] = leaf(value);
      return;
    }
    for (const [key, inner] of entries) visit(inner, at === '' ? key : propertyPath(at, key), depth + 1);
  };
  visit(document, '', 0);
  return found;
}

/**
 * The fields of an object, or the entries of a list. Entries are keyed by name, because an index shifts when earlier
 * entries change.
 */
function entriesOf(value: unknown): readonly (readonly [string, unknown])[] | undefined {
  if (isPlain(value)) return Object.keys(value).length === 0 ? undefined : Object.entries(value);
  if (!Array.isArray(value) || value.length === 0) return undefined;
  const names = value.map((entry: unknown) => (isPlain(entry) ? entry.name : undefined));
  if (!names.every((name) => typeof name === 'string') || new Set(names).size < names.length) return undefined;
  return value.map((entry: unknown, i) => [names[i]!, entry] as const);
}

/** Converts a value to its form in the lock. A list keeps its entries, so that a plan can show added and removed ones. */
function toLockValue(value: unknown): unknown {
  if (isShort(value)) return value;
  const entries = Array.isArray(value) ? withDigests(value) : undefined;
  return entries !== undefined && JSON.stringify(entries).length <= LONGEST_LIST ? entries : digestMark(value);
}

/** Replaces the secrets and long strings in a value with digests. */
function withDigests(value: unknown): unknown {
  if (isShort(value)) return value;
  if (Array.isArray(value)) return value.map(withDigests);
  if (!isPlain(value) || Object.keys(value).some(hasPlaceholder)) return digestMark(value);
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withDigests(inner)]));
}

function isShort(value: unknown): boolean {
  const text = JSON.stringify(value) ?? '';
  return text.length <= LONGEST && !text.includes('\\n') && !hasPlaceholder(text);
}

/** The digest that stands for a value in the contents of an object. */
export function digestMark(value: unknown): string {
  return `#${digestOf(JSON.stringify(value) ?? '', DIGITS)}`;
}
