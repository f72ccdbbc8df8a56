import type { IConstruct } from 'constructs';

import { isCi } from '../core/ci';
import { counted } from '../core/errors/format';
import { toPrintable } from '../core/errors/printable';
import { printWarning } from '../core/errors/warn';
import { isSwitchedOn, setting } from '../core/settings';
import { markedClusters } from '../topology/cluster-mark';
import { nameOf } from '../topology/cluster-name';
import { isPreview } from './preview';
import type { OutputFolder } from './writer/output-folder';

const MOST_NAMES = 5;

function isQuiet(): boolean {
  return isSwitchedOn('KVORUM_QUIET');
}

/**
 * Prints to stderr what a synth has written: one line per folder on a terminal, a single line in CI, and nothing if a
 * program reads the stream or `KVORUM_QUIET=1` is set.
 */
export function printSynthSummary(names: readonly string[], folders: readonly OutputFolder[], warnings: number): void {
  if (isQuiet()) return;
  const parts = [...(isPreview() ? ['a preview'] : []), ...(names.length > 0 ? [describeClusters(names)] : [])];
  const what = parts.length === 0 ? 'wrote' : `wrote ${parts.join(' of ')}:`;
  const more = warnings === 0 ? [] : [counted(warnings, 'warning')];
  const files = folders.flatMap((folder) => folder.files);
  const news = folders.flatMap((folder) => folder.news);
  // cdk8s looks only in its own folder, and would say that a preview has written nothing.
  const isHidden = isPreview() && setting('CDK8S_OUTDIR') !== undefined && !process.stderr.isTTY;
  if (isCi() || isHidden) {
    const changes = news.length === 0 ? 'none changed' : `${news.length} new or changed`;
    print([
      `kvorum: ${what} ${[`${counted(files.length, 'file')}${isPreview() ? ' in preview/' : ''}`, changes, ...more].join(', ')}`,
    ]);
  } else if (process.stderr.isTTY) {
    const width = Math.max(...folders.map(({ name }) => name.length));
    const lines = folders.map(
      (folder) => `  ${folder.name.padEnd(width)}  ${counted(folder.files.length, 'file')}, ${changesOf(folder)}`,
    );
    print([`kvorum: ${what.replace(/:$/, '')}`, ...lines, ...more.map((text) => `  ${text}, in report.json too`)]);
  }
}

/** An app whose clusters may be in a lock. */
interface GuardedApp {
  /** The folder with the clusters' files. */
  readonly kvorumOutdir: string;
  /** The lock; undefined when the program compares nothing. */
  readonly lockFile: string | undefined;
}

/**
 * Prints a one-line hint on adopting clusters that are not in the lock. A program runs many times before its cluster
 * exists, so the hint appears only next to the summary of `printSynthSummary`, and only if the output has changed.
 */
export function printAdoptionHint({ kvorumOutdir, lockFile }: GuardedApp, folders: readonly OutputFolder[]): void {
  if (lockFile === undefined || isQuiet() || 'it' in globalThis || !(isCi() || process.stderr.isTTY)) return;
  if (folders.every(({ news }) => news.length === 0)) return;
  const paths = new Set(folders.flatMap(({ files }) => files.map(({ path }) => path)));
  // For each cluster in the lock, a synth writes its changes next to its record.
  const unknown = [...paths].flatMap((path) => {
    const [, name] = /^(.+)\/shape\.json$/.exec(path) ?? [];
    return name === undefined || paths.has(`${name}/plan.json`) ? [] : [name];
  });
  if (unknown.length === 0) return;
  const options = [
    ...(kvorumOutdir === 'kvorum.out' ? [] : [` --output ${kvorumOutdir}`]),
    ...(lockFile === 'kvorum.lock.json' ? [] : [` --lock ${lockFile}`]),
  ].join('');
  const then = unknown.length === 1 ? 'Once it runs' : 'Once they run';
  print([`kvorum: no lock guards ${formatPaths(unknown)} yet. ${then}: npx kvorum accept --adopt${options}`]);
}

function changesOf({ news, stale }: OutputFolder): string {
  const gone = stale.length === 0 ? '' : `; removed: ${formatPaths(stale)}`;
  return `${news.length === 0 ? 'none changed' : `new or changed: ${formatPaths(news)}`}${gone}`;
}

function formatPaths(paths: readonly string[]): string {
  const rest = paths.length - MOST_NAMES;
  return `${paths.slice(0, MOST_NAMES).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}

function describeClusters(names: readonly string[]): string {
  return `the cluster${names.length === 1 ? '' : 's'} ${formatPaths(names)}`;
}

function print(lines: readonly string[]): void {
  printWarning(lines.map(toPrintable).join('\n'));
}

const unwritten = new Set<WeakRef<IConstruct>>();
let isWatching = false;
const references = new WeakMap<IConstruct, WeakRef<IConstruct>>();

/** Prints a warning at process exit if an app was built but never synthesized. */
export function expectSynth(app: IConstruct): void {
  // Tests often build an app only to check its errors. Test runners define the global `it`.
  if ('it' in globalThis) return;
  if (!isWatching) process.once('exit', warnAboutUnsynthesized);
  isWatching = true;
  const reference = new WeakRef(app);
  references.set(app, reference);
  unwritten.add(reference);
}

/** Records that the app has been synthesized or rendered. */
export function markAppUsed(app: IConstruct): void {
  const reference = references.get(app);
  if (reference !== undefined) unwritten.delete(reference);
}

function warnAboutUnsynthesized(code: number): void {
  if (code !== 0 || isQuiet()) return;
  for (const reference of unwritten) {
    const app = reference.deref();
    if (app === undefined || app.node.children.length === 0) continue;
    const names = markedClusters(app).map(nameOf);
    const built = names.length === 0 ? 'an app' : describeClusters(names);
    print([`kvorum: the program built ${built} and wrote nothing: call app.synth() at its end`]);
  }
}
