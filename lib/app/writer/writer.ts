import { basename, dirname, join, relative, resolve, sep } from 'node:path';

import type { FindingType } from '../../core/errors/finding-type';
import { KvorumError, raise } from '../../core/errors/error';
import { APP } from '../codes';
import { hashOf } from '../hash';
import { Commit } from './commit';
import { describeDiskProblem } from './disk-problem';
import { NeededFolders } from './folders';
import type { JournalFile, JournalFolder } from './journal';
import { writeJournal } from './journal';
import { removeOldTemporaries } from './old-temporaries';
import type { FileToWrite } from './output-folder';
import { OutputFolder } from './output-folder';
import type { OutputLock } from './output-lock';
import { ProcessWrites } from './process-writes';
import { realPath } from './real-path';
import type { Move } from './staged-files';
import { isOneFileSystem, StagedFiles } from './staged-files';
import type { FolderRecord, WrittenFolder } from './written-list';
import { LIST_NAME, SECRET_LIST_NAME, WrittenList } from './written-list';

/** The files for one folder. */
export interface FolderContent {
  readonly name: string;
  readonly files: readonly FileToWrite[];
  /** Whether the folder stays as it is. */
  readonly isKept?: boolean;
  /** Whether a file of an earlier synth belongs to this run. The others stay, also in the list. @default - all do */
  readonly owns?: (path: string) => boolean;
}

/** A warning about the folders. */
export interface WriteWarning {
  readonly type: FindingType;
  readonly message: string;
}

/**
 * Writes files to folders, and removes those that an earlier run wrote and this one no longer produces.
 *
 * `new Writer()` only reads; `problems` and `warnings` report what it found. `writeAll` then writes every file,
 * including the lists, under a temporary name, and renames them only when all are written, so a full disk changes
 * nothing. A journal records the intended changes before the first rename, so that the next run can complete them.
 */
export class Writer {
  /**
   * Writes the files of several writers, all or nothing as far as the file system permits.
   *
   * @param lock The lock on all their folders.
   * @throws KV1545 if it fails midway. The message lists what was written.
   */
  public static writeAll(writers: readonly Writer[], lock: OutputLock): void {
    const commits: Commit[] = [];
    const all = (step: (commit: Commit) => void): void => commits.forEach(step);
    try {
      const staged = writers.map((writer) => writer.stage(lock));
      staged.forEach(({ commit }) => commits.push(commit));
      staged.forEach(({ writeDown }) => writeDown());
      all((commit) => commit.makeFolders());
      all((commit) => commit.clear());
      all((commit) => commit.moveFiles());
      all((commit) => commit.removeStale());
      all((commit) => commit.moveLists());
      for (const writer of writers) writer.finish();
      lock.keepFolders();
    } catch (e) {
      all((commit) => commit.abandon());
      const files = writers.flatMap((w) => w.folders.flatMap((f) => f.files.map((file) => join(f.name, file.path))));
      const written = commits.flatMap((commit) => commit.written);
      const removed = commits.flatMap((commit) => commit.removed);
      if (written.length + removed.length > 0) lock.keepFolders();
      const done = new Set(written);
      raise(writeError(e, { written, missing: files.filter((path) => !done.has(path)), removed }));
    }
  }

  /**
   * Warnings: changed old files, unknown files, an unreadable list. Called once the content of all files is known to
   * be valid.
   */
  public get warnings(): readonly WriteWarning[] {
    const changed = this.folders.flatMap((folder) =>
      folder.changed.map((path) => ({
        type: APP.staleChanged,
        message:
          `${join(folder.name, path)} is no longer produced, but has been changed since it was written: it ` +
          'is left alone',
      })),
    );
    const { problem } = this.list;
    // Without the list every file would look unknown.
    if (problem === undefined) return [...changed, ...this.foreignFiles()];
    const message = `${join(this.shownHome, LIST_NAME)}: ${problem}`;
    return [{ type: APP.listUnreadable, message }, ...changed];
  }

  /** The absolute path of the folder that keeps the list. */
  public readonly home: string;
  private readonly list: WrittenList;
  /** The folders that it writes to. */
  public readonly folders: readonly OutputFolder[];
  private records: ReadonlyMap<string, FolderRecord> = new Map();

  /**
   * @param shownHome The folder that keeps the list of what was written; one of those in `contents`.
   * @param contents The folders and their files. The first one identifies this app among others that share `home`.
   * @param owner The app that writes.
   */
  public constructor(
    private readonly shownHome: string,
    private readonly contents: readonly [FolderContent, ...FolderContent[]],
    private readonly owner: object,
  ) {
    this.home = resolve(shownHome);
    this.list = new WrittenList(this.home, this.keyOf(contents[0].name));
    this.folders = contents
      .filter(({ isKept }) => isKept !== true)
      .map(({ name, files, owns = () => true }) => {
        const before = this.list.before(this.keyOf(name));
        return new OutputFolder(name, files, { ...before, files: filterPaths(before.files, owns) });
      });
  }

  /** The absolute paths of all files that earlier runs of any app wrote. */
  public get knownPaths(): ReadonlySet<string> {
    return this.list.known();
  }

  /** Problems that would make writing fail, as far as they can be detected in advance. */
  public problems(): KvorumError[] {
    const lists = [LIST_NAME, SECRET_LIST_NAME].map((path) => ({
      path,
      mode: 0o600,
      secret: true,
      content: () => NOTHING,
      hash: () => '',
    }));
    const home = this.folders.find((folder) => folder.root === this.home);
    const all = [...this.folders, new OutputFolder(home?.name ?? this.home, lists, NOTHING_BEFORE)];
    return [...(this.list.isNewer ? [newerOutput(this.shownHome)] : []), ...all.flatMap((folder) => folder.problems())];
  }

  /**
   * Files of another app of this process that would be lost. Called once the content of all files is known to be
   * valid.
   */
  public losses(): KvorumError[] {
    return this.folders.flatMap((folder) => this.validateLoss(folder));
  }

  private validateLoss(folder: OutputFolder): KvorumError[] {
    const others = ProcessWrites.ofOthers(this.ownKeyOf(folder), this.owner);
    if (others.size === 0) return [];
    const lost = [
      ...folder.stale.filter((path) => others.has(path)),
      ...folder.files.filter((f) => others.has(f.path) && others.get(f.path) !== f.hash()).map((f) => f.path),
    ].sort();
    if (lost.length === 0) return [];
    const message = `another app of this program has just written ${lost.join(', ')} to ${folder.name}`;
    return [new KvorumError(APP.otherApp, undefined, { message })];
  }

  /** Unknown files are overwritten, as in cdk8s, with one warning per folder. */
  private foreignFiles(): WriteWarning[] {
    const known = this.list.known();
    return this.folders.flatMap((folder) => {
      const isKnown = (path: string): boolean => known.has(join(folder.root, path));
      const foreign = folder.files.filter((file) => !isKnown(file.path) && folder.differs(file));
      if (foreign.length === 0) return [];
      const names = foreign.map((file) => join(folder.name, file.path)).join(', ');
      return [
        { type: APP.foreignReplaced, message: `replaced, although not known to come from an earlier synth: ${names}` },
      ];
    });
  }

  /** Stages every file under a temporary name, including the lists in their final state. */
  private stage(lock: OutputLock): { readonly commit: Commit; readonly writeDown: () => void } {
    const run = lock.folderIn(this.home);
    const staged = new StagedFiles(run);
    const needed = new NeededFolders();
    const folders = this.folders.map((folder) => {
      const own = lock.folderIn(folder.root);
      const apart = !isOneFileSystem(run, own);
      return { folder, apart, ...stageFolder(folder, apart ? new StagedFiles(own) : staged, needed) };
    });
    this.records = new Map(
      this.folders.map((folder) => [this.keyOf(folder.name), this.recordOf(folder, [...lock.made, ...needed.all])]),
    );
    const { open, secret } = this.list.texts(this.records);
    const shownHome = relative(process.cwd(), this.home);
    const texts = [
      [LIST_NAME, open, 0o644] as const,
      ...(secret === undefined ? [] : [[SECRET_LIST_NAME, secret, 0o600] as const]),
    ];
    const lists = texts.map(([name, text, mode]): StagedFile => {
      const content = Buffer.from(text);
      const move = {
        temporary: staged.stage(content, mode),
        target: join(this.home, name),
        shown: join(shownHome, name),
      };
      return { path: name, hash: hashOf(content), move };
    });
    const commit = new Commit({
      folders: folders.map(({ folder, files }) => ({ folder, moves: files.map(({ move }) => move) })),
      lists: lists.map(({ move }) => move),
      dropped: secret === undefined ? join(this.home, SECRET_LIST_NAME) : undefined,
      needed,
    });
    const journal = {
      folders: new Map(
        folders.map(({ folder, apart, files }): [string, JournalFolder] => {
          const { staleHashes: old, madeBefore } = folder;
          return [this.keyOf(folder.name), { apart, files: journalFiles(files), old, made: [...madeBefore] }];
        }),
      ),
      lists: journalFiles(lists),
    };
    // Syncing is needed only if old files change: a power cut could then leave a mix of old and new files.
    const isSynced = this.folders.some((folder) => folder.changesFiles);
    return { commit, writeDown: () => writeJournal(run, journal, isSynced) };
  }

  private recordOf(folder: OutputFolder, made: readonly string[]): FolderRecord {
    const { owns = (): boolean => true } = this.contents.find(({ name }) => name === folder.name)!;
    const earlier = this.list.hashes(this.keyOf(folder.name));
    const record = folderRecord(folder, made);
    const withOthers = (key: 'open' | 'secret'): ReadonlyMap<string, string> =>
      new Map([...filterPaths(earlier[key], (path) => !owns(path)), ...record[key]]);
    return { ...record, open: withOthers('open'), secret: withOthers('secret') };
  }

  private finish(): void {
    for (const folder of this.folders) {
      const { open, secret } = this.records.get(this.keyOf(folder.name))!;
      ProcessWrites.add(this.ownKeyOf(folder), this.owner, new Map([...open, ...secret]));
      const places = [...folder.files.map(({ path }) => dirname(path)), ...folder.madeBefore, '.'];
      removeOldTemporaries(new Set(places.map((path) => join(folder.root, path))));
    }
  }

  /** The key of a folder and an app: two apps that share a folder have separate keys. */
  private ownKeyOf(folder: OutputFolder): string {
    return `${realPath(folder.root)}\n${realPath(this.folders[0]!.root)}`;
  }

  private keyOf(name: string): string {
    return folderKey(this.home, name);
  }
}

/** The key of a folder in another folder's records. */
export function folderKey(home: string, name: string): string {
  const key = relative(home, resolve(name)).split(sep).join('/');
  return key === '' ? '.' : key;
}

function filterPaths(hashes: ReadonlyMap<string, string>, test: (path: string) => boolean): Map<string, string> {
  return new Map([...hashes].filter(([path]) => test(path)));
}

interface StagedFile {
  readonly path: string;
  readonly hash: string;
  readonly move: Move;
}

function stageFolder(
  folder: OutputFolder,
  staged: StagedFiles,
  needed: NeededFolders,
): { readonly files: StagedFile[] } {
  needed.add(folder.root);
  const files = folder.files.map((file): StagedFile => {
    const target = join(folder.root, file.path);
    needed.add(dirname(target));
    const content = file.content();
    const temporary = withFileInErrors(target, () => staged.stage(content, file.mode));
    const move = { temporary, target, shown: join(folder.name, file.path) };
    return { path: file.path, hash: file.hash(), move };
  });
  return { files };
}

/** Adds the target path to file system errors, which name only the temporary file or no file at all. */
export function withFileInErrors<T>(target: string, write: () => T): T {
  try {
    return write();
  } catch (e) {
    throw Object.assign(e as NodeJS.ErrnoException, { dest: target });
  }
}

function journalFiles(files: readonly StagedFile[]): ReadonlyMap<string, JournalFile> {
  return new Map(files.map(({ path, hash, move }) => [path, { temporary: basename(move.temporary), hash }]));
}

function folderRecord(folder: OutputFolder, made: readonly string[]): FolderRecord {
  const hashes = (isSecret: boolean): Map<string, string> =>
    new Map(folder.files.filter((f) => f.secret === isSecret).map((f) => [f.path, f.hash()]));
  const kept = [...folder.madeBefore].filter((path) => !folder.isEmptied(path));
  const added = made
    .filter((path) => path.startsWith(folder.root + sep))
    .map((path) => relative(folder.root, path).split(sep).join('/'));
  return { open: hashes(false), secret: hashes(true), made: [...new Set([...kept, ...added])] };
}

const NOTHING_BEFORE: WrittenFolder = { files: new Map(), made: [] };
const NOTHING = new Uint8Array();

interface Progress {
  readonly written: readonly string[];
  readonly missing: readonly string[];
  readonly removed: readonly string[];
}

const NO_PROGRESS: Progress = { written: [], missing: [], removed: [] };
// The run folder no longer exists when the user reads the message.
const IN_A_RUN = /\/\.kvorum-run-.*$/;

/** Wraps a file system error that stopped a run. Library errors are passed on unchanged. */
export function writeError(e: unknown, { written, missing, removed } = NO_PROGRESS): KvorumError {
  if (KvorumError.isKvorumError(e)) return e;
  const { code = 'unknown error', path, dest } = e as NodeJS.ErrnoException & { readonly dest?: string };
  const list = (paths: readonly string[]): string => (paths.length === 0 ? 'nothing' : paths.join(', '));
  const gone = removed.length === 0 ? '' : `; removed: ${list(removed)}`;
  const what =
    written.length + removed.length === 0
      ? 'nothing was written'
      : `written: ${list(written)}; not written: ${list(missing)}${gone}`;
  const place = dest ?? path;
  const where = place === undefined ? '' : ` at ${place.replace(IN_A_RUN, '')}`;
  const message = [`writing failed with ${code}${where}`, describeDiskProblem(e), what].filter(Boolean).join('; ');
  return new KvorumError(APP.writeFailed, undefined, { message });
}

function newerOutput(home: string): KvorumError {
  const message = `${join(home, LIST_NAME)} was written by a newer version of the library`;
  return new KvorumError(APP.newerOutput, undefined, { message });
}
