import { setTimeout } from 'node:timers/promises';

import { PLAN_GENERATED } from '../../../app/planned-app';
import type { GeneratedValues } from '../../../changes/lock/generated-values';
import { GENERATED_NAME, mapValues } from '../../../changes/lock/generated-values';
import { isSame } from '../../../changes/lock/lock-text';
import { formatKey, keyOfObject, parseKey } from '../../../changes/lock/object-keys';
import { nameOf } from '../../drift/live-objects';
import type { ClusterObject } from '../../system/kubectl';
import type { ClusterOutput } from '../cluster-output';
import { decrypted, objectsIn } from '../tasks/manifest-objects';
import { decodeValue, replaceCopies } from './value-text';

/** Runs the program with more environment variables. */
export type Synthesize = (env?: NodeJS.ProcessEnv) => Promise<ClusterOutput>;

/** An object from `Helm`, `Include` or `Manifests`. */
interface RenderedObject {
  readonly source: string;
  readonly object: ClusterObject;
  /** As the lock sees it, with placeholders for secrets. */
  readonly redacted: unknown;
  readonly isUnread: boolean;
}

/** An object in both runs. */
interface Pair {
  readonly key: string;
  readonly first: RenderedObject;
  readonly second: RenderedObject;
}

/** Templates print the time in whole seconds. */
const CLOCK_TICK_MS = 1000;

/**
 * Finds the values that a cluster's charts generate in each run, by running the program again. Without rendered charts
 * it runs nothing.
 *
 * @returns The current output, and the function for later runs. Their records leave these values out.
 * @throws CommandError if the program fails.
 */
export async function findGenerated(
  cluster: ClusterOutput,
  synthesize: Synthesize,
): Promise<{ readonly cluster: ClusterOutput; readonly synthesize: Synthesize }> {
  const first = readRendered(cluster);
  if (first.length === 0) return { cluster, synthesize };
  await setTimeout(CLOCK_TICK_MS);
  const again = await synthesize();
  const second = readRendered(again);
  const pairs = pairObjects(first, second);
  const generated = {
    values: diffPairs(pairs, ({ object }) => object),
    derived: findDerived(pairs),
    unread: new Set([...first, ...second].flatMap(({ object, isUnread }) => (isUnread ? keyOfObject(object) : []))),
  };
  const recorded = diffPairs(pairs, ({ redacted }) => redacted);
  const env = { [PLAN_GENERATED]: JSON.stringify({ [cluster.name]: recorded }) };
  const later: Synthesize = async (more) => ({ ...(await synthesize({ ...env, ...more })), generated });
  const isKnown = isSame(recorded, again.wanted.generated ?? {});
  return { cluster: isKnown ? { ...again, generated } : await later(), synthesize: later };
}

function readRendered(cluster: ClusterOutput): readonly RenderedObject[] {
  const { steps, constructs } = cluster;
  const isRendered = (object: ClusterObject): boolean => constructs.get(keyOfObject(object))?.isRendered === true;
  if (!constructs.values().some((construct) => construct.isRendered)) return [];
  const files = [...new Set(steps.flatMap((step) => cluster.manifestsOf(step)))].filter((file) =>
    objectsIn(file).some(isRendered),
  );
  return files.flatMap((file) => {
    const readable = decrypted(file);
    return objectsIn(readable ?? file)
      .filter(isRendered)
      .map((object) => {
        const { source, redacted = object } = constructs.get(keyOfObject(object))!;
        return { source, object, redacted, isUnread: readable === undefined };
      });
  });
}

/** Objects with generated names are matched by their order in the chart. */
function pairObjects(first: readonly RenderedObject[], second: readonly RenderedObject[]): readonly Pair[] {
  const keyOf = ({ object }: RenderedObject): string => keyOfObject(object);
  const placeOf = (one: RenderedObject): string => `${one.source} ${formatKey({ ...parseKey(keyOf(one)), name: '' })}`;
  const firstKeys = new Set(first.map(keyOf));
  const byKey = new Map(second.map((one) => [keyOf(one), one]));
  const renamed = Map.groupBy(
    second.filter((one) => !firstKeys.has(keyOf(one))),
    placeOf,
  );
  return first.flatMap((one) => {
    const other = byKey.get(keyOf(one)) ?? renamed.get(placeOf(one))?.shift();
    if (other === undefined) return [];
    const name = maskName(nameOf(one.object), nameOf(other.object));
    return { key: formatKey({ ...parseKey(keyOf(one)), name }), first: one, second: other };
  });
}

/** Keeps the leading words that both names have. Numbers may be the start of a date, and change later. */
function maskName(name: string, other: string): string {
  if (name === other) return name;
  const words = name.split('-');
  const others = other.split('-');
  const common = words.findIndex((word, i) => word !== others[i]);
  const stable = words.slice(0, common).findLastIndex((word) => !/^\d+$/.test(word)) + 1;
  const prefix = words.slice(0, stable).map((word) => `${word}-`);
  return prefix.join('').padEnd(name.length, '*');
}

function diffPairs(pairs: readonly Pair[], formOf: (one: RenderedObject) => unknown): GeneratedValues {
  const entries = pairs.map(({ key, first, second }) => {
    const paths = diffValues(formOf(first), formOf(second)).map(({ path }) => path);
    return [key, paths.toSorted()] as const;
  });
  return Object.fromEntries(entries.filter(([, paths]) => paths.length > 0));
}

function diffValues(first: unknown, second: unknown): readonly { path: string; from: unknown; to: unknown }[] {
  const found: { path: string; from: unknown; to: unknown }[] = [];
  mapValues(first, second, (path, from, to) => to !== undefined && !isSame(from, to) && found.push({ path, from, to }));
  return found;
}

function findDerived(pairs: readonly Pair[]): ReadonlySet<string> {
  const values = pairs.flatMap(({ key, first: { object }, second }) =>
    diffValues(object, second.object).flatMap(({ path, from, to }) =>
      typeof from === 'string' && typeof to === 'string'
        ? { key, path, from: decodeValue(object, path, from), to: decodeValue(object, path, to) }
        : [],
    ),
  );
  // An object with a generated name has no live copy that could supply a value.
  const sources = values.filter(({ key, path }) => !key.endsWith('*') && path !== GENERATED_NAME);
  const derived = values.filter(({ from, to }) => {
    const shorter = sources.filter((other) => other.from.length < from.length);
    return replaceCopies(from, new Map(shorter.map((other) => [other.from, other.to]))) === to;
  });
  return new Set(derived.map(({ key, path }) => `${key} ${path}`));
}
