import { existsSync, lstatSync, readdirSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

import { KvorumError, raise } from '../../core/errors/error';
import { APP } from '../codes';
import { hashOf } from '../hash';
import { Commit } from './commit';
import { ignoreErrors, NeededFolders } from './folders';
import type { Journal, JournalFile, JournalFolder } from './journal';
import { readJournal } from './journal';
import { OutputFolder } from './output-folder';
import type { EndedRun } from './output-lock';
import { OutputLock } from './output-lock';
import type { Move } from './staged-files';
import { folderKey } from './writer';
import { LIST_NAME, SECRET_LIST_NAME } from './written-list';

/** Output folders that share a list of written files. */
export interface Output {
  /** The display path of the folder that holds the list. */
  readonly home: string;
  /** The display paths of all the folders. */
  readonly folders: readonly string[];
}

/**
 * Completes the work of killed runs, or discards it if no file had been renamed yet. A run that is or may be still
 * active is left alone, and is checked again before writing.
 *
 * @returns What was done, one sentence per run.
 */
export function settleKilledRuns(outputs: readonly Output[]): string[] {
  const roots = outputs.flatMap(({ folders }) => folders).filter((root) => OutputLock.hasRuns(root));
  if (roots.length === 0) return [];
  let lock: OutputLock;
  try {
    lock = OutputLock.take(rootsOf(outputs), 0);
  } catch {
    return [];
  }
  try {
    return settle(outputs, lock);
  } finally {
    lock.release();
  }
}

/**
 * Completes or discards the killed runs that a lock has found.
 *
 * @throws KV1556 if the killed run used a later version of the library, because only that version can complete it.
 */
export function settle(outputs: readonly Output[], lock: OutputLock): string[] {
  const notes: string[] = [];
  for (const name of new Set(lock.ended.map(({ folder }) => basename(folder)))) {
    const run = lock.ended.filter(({ folder }) => basename(folder) === name);
    const parts = outputs.flatMap(({ home, folders }) => {
      const main = run.find(({ root }) => root === resolve(home));
      const journal = main === undefined || !isFolder(main.folder) ? undefined : journalOf(main);
      return main === undefined || journal === undefined ? [] : [finish(main, folders, journal)];
    });
    if (parts.length > 0) notes.push(`${CUT} while it was moving its files into place: ${parts.join('; ')}`);
    else if (run.some(hasFiles))
      notes.push(`${CUT} before it moved any file into place: its temporary files were removed`);
    for (const { folder } of run) {
      ignoreErrors(() => rmSync(folder, { recursive: true, force: true }));
      // It may belong to another user.
      if (existsSync(folder)) notes.push(`${CUT}, and its folder ${folder} cannot be removed: do it by hand`);
    }
  }
  return notes;
}

function journalOf({ root, folder }: EndedRun): Journal | undefined {
  try {
    return readJournal(folder);
  } catch {
    const message = `a synth of a newer version of the library was killed while it wrote to ${root}`;
    const fix = `run the program with that version once, or remove ${folder}`;
    return raise(new KvorumError(APP.newerOutput, undefined, { message, fix }));
  }
}

/** All folders of the given outputs. */
export function rootsOf(outputs: readonly Output[]): string[] {
  return outputs.flatMap(({ folders }) => folders);
}

const CUT = 'an earlier synth was killed';

/** Performs the remaining steps in a run's journal. */
function finish(run: EndedRun, names: readonly string[], journal: Journal): string {
  const missing: string[] = [];
  const problems: string[] = [];
  const needed = new NeededFolders();
  // A journal may have been edited, so nothing is touched outside the folders that this program writes to.
  const known = new Map(names.map((name) => [folderKey(run.root, name), name]));
  for (const key of journal.folders.keys()) if (!known.has(key)) problems.push(`this program does not write to ${key}`);
  const parts = [...known].flatMap(([key, name]) => {
    const plan = journal.folders.get(key);
    return plan === undefined ? [] : [planOf(run, key, name, plan, missing)];
  });
  for (const { folder } of parts) problems.push(...folder.problems().map((problem) => problem._summary));
  if (problems.length > 0) return `it is not finished: ${problems.join(', ')}`;

  const lists = [LIST_NAME, SECRET_LIST_NAME].flatMap((name) => {
    const file = journal.lists.get(name);
    return file === undefined
      ? []
      : moveOf(join(run.folder, file.temporary), join(run.root, name), name, file, missing);
  });
  const dropped = journal.lists.has(SECRET_LIST_NAME) ? undefined : join(run.root, SECRET_LIST_NAME);
  const commit = new Commit({ folders: parts, lists, dropped, needed });
  try {
    for (const { moves } of parts) for (const { target } of moves) needed.add(dirname(target));
    commit.makeFolders();
    commit.clear();
    commit.moveFiles();
    commit.removeStale();
    for (const { folder } of parts) removeEmptied(folder);
    commit.moveLists();
  } catch (e) {
    const { code = 'unknown error', path, dest = path } = e as NodeJS.ErrnoException & { readonly dest?: string };
    const where = dest === undefined ? '' : ` at ${dest}`;
    const message = `an earlier synth was killed, and finishing it failed with ${code}${where}`;
    raise(new KvorumError(APP.writeFailed, undefined, { message }));
  }
  const done = `it is finished now (${commit.written.length} files put in place, ${commit.removed.length} removed)`;
  return missing.length === 0 ? done : `${done}, except for ${missing.join(', ')}, which hold something else by now`;
}

function planOf(
  run: EndedRun,
  key: string,
  name: string,
  plan: JournalFolder,
  missing: string[],
): { readonly folder: OutputFolder; readonly moves: Move[] } {
  const files = [...plan.files].map(([path, { hash }]) => {
    return { path, mode: 0, secret: false, content: () => NOTHING, hash: () => hash };
  });
  const folder = new OutputFolder(name, files, { files: plan.old, made: plan.made });
  const from = plan.apart ? join(folder.root, basename(run.folder)) : run.folder;
  const moves = [...plan.files].flatMap(([path, file]) =>
    moveOf(join(from, file.temporary), join(folder.root, path), join(key, path), file, missing),
  );
  return { folder, moves };
}

const NOTHING = new Uint8Array();

/**
 * The move for a file that has not been renamed yet. If neither the temporary file nor the target has the expected
 * content, the file is reported as missing.
 */
function moveOf(temporary: string, target: string, shown: string, file: JournalFile, missing: string[]): Move[] {
  if (isFolder(dirname(temporary)) && hashAt(temporary) === file.hash) return [{ temporary, target, shown }];
  if (hashAt(target) !== file.hash) missing.push(shown);
  return [];
}

function hashAt(path: string): string | undefined {
  try {
    return lstatSync(path).isFile() ? hashOf(readFileSync(path)) : undefined;
  } catch {
    return undefined;
  }
}

/** Removes the folders that earlier runs created and the killed run emptied, innermost first. */
function removeEmptied(folder: OutputFolder): void {
  for (const path of [...folder.madeBefore].sort((a, b) => b.length - a.length)) {
    ignoreErrors(() => rmdirSync(join(folder.root, path)));
  }
}

/** Whether a path is a real folder, not a link to one. */
function isFolder(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

function hasFiles({ folder }: EndedRun): boolean {
  try {
    return isFolder(folder) && readdirSync(folder).length > 0;
  } catch {
    return false;
  }
}
