import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { digestOf } from '../core/digest';
import { LIST_NAME } from './writer/written-list';

/**
 * Records the sources of a successful synth, so that `kvorum plan` can detect outdated output. The record is kept in
 * the `node_modules` cache, and skipped if there is none. It cannot go into the output, which must be the same on every
 * machine.
 *
 * @param outputs The folders that were written: that of each cluster, and that of the app if all of it was written.
 */
export function rememberSynth(outputs: readonly string[]): void {
  try {
    const records = outputs.flatMap((output) => lastSynthPath(output) ?? []);
    const sources = records.length === 0 ? undefined : digestOfSources('.');
    if (sources === undefined) return;
    for (const record of records) {
      mkdirSync(dirname(record), { recursive: true });
      writeFileSync(`${record}.${process.pid}`, JSON.stringify({ folder: resolve('.'), sources }));
      renameSync(`${record}.${process.pid}`, record);
    }
  } catch {
    // Without the record, the command just does not report on the sources.
  }
}

/**
 * Whether the sources of the program have changed since the last synth that succeeded. False if that is unknown.
 *
 * @param clusters The clusters that matter. Empty for all.
 */
export function isOutdated(output: string, clusters: readonly string[] = []): boolean {
  const hasSameSources = compareSources();
  const ofApp = hasSameSources(output);
  return clusters.length === 0
    ? ofApp === false
    : clusters.some((name) => (hasSameSources(join(output, name)) ?? ofApp) === false);
}

/**
 * A test of whether the sources of the program are those of the last synth that wrote a folder. Its result is undefined if
 * that is unknown. It reads the sources only once.
 */
export function compareSources(): (output: string) => boolean | undefined {
  const digests = new Map<string, string | undefined>();
  return (output) => {
    try {
      const record = lastSynthPath(output);
      if (record === undefined) return undefined;
      const { folder, sources } = JSON.parse(readFileSync(record, 'utf8')) as Readonly<Record<string, unknown>>;
      const current = typeof folder === 'string' ? digests.getOrInsertComputed(folder, digestOfSources) : undefined;
      return current === undefined ? undefined : current === sources;
    } catch {
      return undefined;
    }
  };
}

/** When the program in the working folder last wrote its output, in milliseconds. Undefined if that is unknown. */
export function timeOfSynth(output: string): number | undefined {
  try {
    const record = lastSynthPath(output);
    if (record === undefined) return undefined;
    const { folder } = JSON.parse(readFileSync(record, 'utf8')) as Readonly<Record<string, unknown>>;
    return folder === resolve('.') ? statSync(record).mtimeMs : undefined;
  } catch {
    return undefined;
  }
}

/** The path of the record. Undefined if there is no `node_modules` folder. */
function lastSynthPath(output: string): string | undefined {
  for (let at = resolve('.'); ; at = dirname(at)) {
    const modules = join(at, 'node_modules');
    if (existsSync(modules)) return join(modules, '.cache/kvorum-synths', `${digestOf(resolve(output), 16)}.json`);
    if (at === dirname(at)) return undefined;
  }
}

const CODE = /\.[cm]?[jt]sx?$/;
const TEST = /\.(?:test|spec)\.[^.]+$/;
const DATA = /\.(?:json|ya?ml)$/;
/** A repository with more files also contains other programs. */
const MOST_FILES = 500;

/** A digest of the code in a folder and the data files next to it. Undefined if there are too many files. */
function digestOfSources(folder: string): string | undefined {
  const hash = createHash('sha256');
  const folders = [''];
  let count = 0;
  for (const below of folders) {
    const entries = readdirSync(join(folder, below), { withFileTypes: true });
    const names = new Set(entries.map(({ name }) => name));
    if (names.has(LIST_NAME)) continue;
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const { name } = entry;
      const path = join(below, name);
      if (entry.isDirectory()) {
        if (!name.startsWith('.') && name !== 'node_modules') folders.push(path);
        continue;
      }
      const isCompiled = names.has(name.replace(/js$/, 'ts')) && name.endsWith('js');
      const isCode = CODE.test(name) && !TEST.test(name) && !isCompiled;
      // Locks change with each `kvorum accept`.
      const isData = below === '' && DATA.test(name) && !name.endsWith('.lock.json');
      if (!entry.isFile() || !(isCode || isData)) continue;
      if (++count > MOST_FILES || folders.length > MOST_FILES) return undefined;
      hash
        .update(`${path}\0`)
        .update(readFileSync(join(folder, path)))
        .update('\0');
    }
  }
  return hash.digest('hex');
}
