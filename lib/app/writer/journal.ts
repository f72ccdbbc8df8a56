import { closeSync, fsyncSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { isPlain } from '../../core/schema/type-guards';
import { isOfVersion, isPlainRelativePath, isTextList, NewerRecordError, toMap } from './record-form';

/** Name of the journal in the folder of its run. */
const JOURNAL_NAME = 'journal.json';

/** A file that has been written under a temporary name. */
export interface JournalFile {
  /** The temporary name. */
  readonly temporary: string;
  readonly hash: string;
}

/** The intended changes of a run to one folder. */
export interface JournalFolder {
  /** Whether the temporary files are in the folder itself, because it is on another file system. */
  readonly apart: boolean;
  /** The files, by final path. */
  readonly files: ReadonlyMap<string, JournalFile>;
  /** The old files to remove, with the hash of each. */
  readonly old: ReadonlyMap<string, string>;
  /** The folders that earlier runs created. */
  readonly made: readonly string[];
}

/** The intended changes of a run. The journal is written after all files are staged, and before the first is renamed. */
export interface Journal {
  /** The folders, by path relative to the folder that holds the lists. */
  readonly folders: ReadonlyMap<string, JournalFolder>;
  /** The lists of written files, by name. */
  readonly lists: ReadonlyMap<string, JournalFile>;
}

const VERSION = 1;
const OWNER_ONLY = 0o600;

/**
 * Writes the journal of a run. It has mode 0600: it holds hashes of files with secrets.
 *
 * @param isSynced Whether it has to survive a power cut.
 */
export function writeJournal(runFolder: string, journal: Journal, isSynced: boolean): void {
  const text = JSON.stringify({
    version: VERSION,
    folders: Object.fromEntries(
      [...journal.folders].map(([key, { apart, files, old, made }]) => [
        key,
        { apart, files: Object.fromEntries(files), old: Object.fromEntries(old), made },
      ]),
    ),
    lists: Object.fromEntries(journal.lists),
  });
  const fd = openSync(join(runFolder, JOURNAL_NAME), 'wx', OWNER_ONLY);
  try {
    writeFileSync(fd, text);
    if (isSynced) fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}

/**
 * Reads the journal of a run. Undefined if it is missing or incomplete, which means that no file was renamed yet.
 *
 * @throws NewerRecordError if a later version of the library wrote it.
 */
export function readJournal(runFolder: string): Journal | undefined {
  try {
    const journal: unknown = JSON.parse(readFileSync(join(runFolder, JOURNAL_NAME), 'utf8'));
    if (!isOfVersion(journal, VERSION)) return undefined;
    return { folders: toMap(journal.folders, toJournalFolder), lists: toMap(journal.lists, toFile) };
  } catch (e) {
    if (e instanceof NewerRecordError) throw e;
    return undefined;
  }
}

function toJournalFolder(folder: unknown): JournalFolder {
  if (!isPlain(folder) || typeof folder.apart !== 'boolean' || !isTextList(folder.made)) throw new Error();
  const files = toMap(folder.files, toFile);
  const old = toMap(folder.old, toText);
  if (![...files.keys(), ...old.keys(), ...folder.made].every(isPlainRelativePath)) throw new Error();
  return { apart: folder.apart, files, old, made: folder.made };
}

function toFile(file: unknown): JournalFile {
  if (!isPlain(file) || typeof file.temporary !== 'string' || typeof file.hash !== 'string') throw new Error();
  if (!/^\d+\.tmp$/.test(file.temporary)) throw new Error();
  return { temporary: file.temporary, hash: file.hash };
}

function toText(value: unknown): string {
  if (typeof value !== 'string') throw new Error();
  return value;
}
