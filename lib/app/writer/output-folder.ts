import { accessSync, constants, lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import type { Dirent, Stats } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';

import type { FindingType } from '../../core/errors/finding-type';
import { KvorumError } from '../../core/errors/error';
import { APP } from '../codes';
import { hashOf } from '../hash';
import { describeDiskProblem } from './disk-problem';
import type { WrittenFolder } from './written-list';

/** A file that is about to be written. */
export interface FileToWrite {
  /** Path below the folder, with forward slashes. */
  readonly path: string;
  readonly mode: number;
  readonly secret: boolean;
  /** Produces the content. Called after all checks have passed. */
  content(): Uint8Array;
  /** The hash of the content. */
  hash(): string;
}

/**
 * The state of an output folder on disk, compared with the files to be written. Changes nothing.
 */
export class OutputFolder {
  /** The folder as it was given, for messages. */
  public readonly name: string;
  /** The absolute path. */
  public readonly root: string;
  /** Files of an earlier synth that are no longer produced and are unchanged. */
  public readonly stale: readonly string[];
  /** Files of an earlier synth that are no longer produced and have been changed. */
  public readonly changed: readonly string[];
  /** Folders that an earlier synth created and that still exist. */
  public readonly madeBefore: ReadonlySet<string>;
  /** Folders of an earlier synth at the path of a new file, innermost first. */
  public readonly foldersInTheWay: ReadonlySet<string>;

  private readonly seen = new Map<string, Stats | undefined>();
  private readonly writable = new Set<string>();
  private readonly emptied = new Map<string, boolean>();
  private readonly wanted: ReadonlySet<string>;
  private readonly staleSet: ReadonlySet<string>;
  private readonly neededFolders: ReadonlySet<string>;

  /**
   * @param name The folder.
   * @param files The files to be written.
   * @param before The files that an earlier synth wrote there.
   */
  public constructor(
    name: string,
    public readonly files: readonly FileToWrite[],
    private readonly before: WrittenFolder,
  ) {
    this.name = name;
    this.root = resolve(name);
    this.wanted = new Set(files.map((f) => f.path));
    const stale: string[] = [];
    const changed: string[] = [];
    for (const [path, hash] of before.files) {
      if (this.wanted.has(path)) continue;
      const state = this.stateOf(path, hash);
      if (state === 'unchanged') stale.push(path);
      else if (state === 'changed') changed.push(path);
    }
    this.stale = stale;
    this.staleSet = new Set(stale);
    this.neededFolders = new Set(files.flatMap((f) => foldersAbove(f.path)));
    this.changed = changed;
    const made = before.made.filter((path) => this.isOwnFolder(path));
    this.madeBefore = new Set(made);
    const inTheWay = made.filter((path) => this.wanted.has(path) || this.isBelowFile(path));
    this.foldersInTheWay = new Set(inTheWay.sort((a, b) => b.length - a.length));
  }

  /** Old files at a path where a folder is needed, or below the path of a new file. */
  public get blocking(): readonly string[] {
    return this.stale.filter((path) => this.neededFolders.has(path) || this.isBelowFile(path));
  }

  /** The old files to remove, with the hash of each. */
  public get staleHashes(): ReadonlyMap<string, string> {
    return new Map(this.stale.map((path) => [path, this.before.files.get(path)!]));
  }

  /** The files that the last synth did not write, or not with this content. */
  public get news(): readonly string[] {
    return this.files.filter((file) => this.before.files.get(file.path) !== file.hash()).map(({ path }) => path);
  }

  /** Whether any file is replaced or removed. */
  public get changesFiles(): boolean {
    return this.stale.length > 0 || this.files.some((file) => this.stat(file.path) !== undefined);
  }

  /** Everything that would make writing fail, as far as it can be detected in advance. */
  public problems(): KvorumError[] {
    const root = this.rootProblem();
    if (root !== undefined) return [root];
    const problems = new Map<string, KvorumError>();
    for (const file of this.files) {
      const problem = this.fileProblem(file.path);
      if (problem !== undefined) problems.set(problem.message, problem);
    }
    for (const path of this.stale) {
      const problem = this.parentProblem(foldersAbove(path).pop() ?? '');
      if (problem !== undefined) problems.set(problem.message, problem);
    }
    return [...problems.values()];
  }

  /** Whether the file on disk is missing or has other content. */
  public differs(file: FileToWrite): boolean {
    try {
      return this.stat(file.path)?.isFile() === true && this.stateOf(file.path, file.hash()) === 'changed';
    } catch {
      return false; // It cannot be read: `faults` reports it.
    }
  }

  /** Whether a path is still as it was when the folder was read. */
  public isAsSeen(path: string, now: Stats): boolean {
    const seen = this.stat(path);
    return seen?.ino === now.ino && seen.dev === now.dev;
  }

  /** Whether an earlier synth created a folder, and no new file needs it. */
  public isDispensable(folder: string): boolean {
    return this.madeBefore.has(folder) && !this.neededFolders.has(folder);
  }

  /** Whether a folder that an earlier synth created will be removed, because everything in it is stale. */
  public isEmptied(folder: string): boolean {
    if (this.foldersInTheWay.has(folder)) return true;
    if (this.neededFolders.has(folder) || !this.madeBefore.has(folder)) return false;
    const known = this.emptied.get(folder);
    if (known !== undefined) return known;
    const entries = readdirSync(this.absolute(folder), { withFileTypes: true });
    const isEmptied =
      entries.length > 0 && entries.every((entry) => this.isOld(folder, entry, (below) => this.isEmptied(below)));
    this.emptied.set(folder, isEmptied);
    return isEmptied;
  }

  private isBelowFile(path: string): boolean {
    return foldersAbove(path).some((above) => this.wanted.has(above));
  }

  private rootProblem(): KvorumError | undefined {
    try {
      return this.rootPlaceProblem();
    } catch (e) {
      const code = (e as NodeJS.ErrnoException).code ?? 'unknown error';
      return this.problem(APP.notWritable, `${this.name} cannot be written to: ${code}`);
    }
  }

  private rootPlaceProblem(): KvorumError | undefined {
    for (let at = this.root; ; at = dirname(at)) {
      const here = lstatOf(at);
      if (here === undefined && at !== dirname(at)) continue;
      if (!followLinks(at)?.isDirectory())
        return this.problem(APP.notAFolder, `${this.name} cannot be a folder: ${at} is not a folder`);
      return this.accessProblem(at, this.name);
    }
  }

  private fileProblem(path: string): KvorumError | undefined {
    try {
      return this.placeProblem(path);
    } catch (e) {
      const code = (e as NodeJS.ErrnoException).code ?? 'unknown error';
      return this.problem(APP.notWritable, `${join(this.name, path)} cannot be written: ${code}`);
    }
  }

  private placeProblem(path: string): KvorumError | undefined {
    const parts = path.split('/');
    for (let depth = 1; depth <= parts.length; depth++) {
      const here = parts.slice(0, depth).join('/');
      const stat = this.stat(here);
      if (stat === undefined) return this.parentProblem(parts.slice(0, depth - 1).join('/'));
      const shown = join(this.name, here);
      if (stat.isSymbolicLink() && !this.staysInside(here)) {
        return this.problem(APP.leavesFolder, `${shown} is a symbolic link that leads out of ${this.name}`);
      }
      if (depth < parts.length) {
        if (followLinks(this.absolute(here))?.isDirectory() !== true && !this.staleSet.has(here)) {
          return this.problem(APP.notAFolder, `${shown} is in the way: a folder is needed there`);
        }
      } else if (stat.isDirectory() ? !this.holdsOnlyStale(here) : !stat.isFile() && !stat.isSymbolicLink()) {
        return this.problem(APP.notAFile, `${shown} is in the way: a file is needed there`);
      }
    }
    return this.parentProblem(parts.slice(0, -1).join('/'));
  }

  private parentProblem(folder: string): KvorumError | undefined {
    if (this.staleSet.has(folder)) return undefined;
    if (this.writable.has(folder) || this.stat(folder) === undefined) return undefined;
    const problem = this.accessProblem(this.absolute(folder), join(this.name, folder));
    if (problem === undefined) this.writable.add(folder);
    return problem;
  }

  /** @param name The folder in the message. */
  private accessProblem(path: string, name: string): KvorumError | undefined {
    try {
      accessSync(path, constants.W_OK | constants.X_OK);
      return undefined;
    } catch (e) {
      const message = [`${name} cannot be written to`, describeDiskProblem(e)].filter(Boolean).join(': ');
      return this.problem(APP.notWritable, message);
    }
  }

  /** Whether everything in a folder is about to be removed anyway. */
  private holdsOnlyStale(folder: string): boolean {
    if (!this.madeBefore.has(folder)) return false;
    const entries = readdirSync(this.absolute(folder), { withFileTypes: true });
    return entries.every((entry) => this.isOld(folder, entry, (below) => this.holdsOnlyStale(below)));
  }

  private isOld(folder: string, entry: Dirent, isOldFolder: (path: string) => boolean): boolean {
    const path = `${folder}/${entry.name}`;
    return entry.isDirectory() ? isOldFolder(path) : this.staleSet.has(path);
  }

  /** The state of a file from an earlier synth. It must still be a regular file, with no symbolic link in its path. */
  private stateOf(path: string, hash: string): 'unchanged' | 'changed' | 'gone' {
    try {
      if (!this.isOwnPath(path) || this.stat(path)?.isFile() !== true) return 'gone';
      return hashOf(readFileSync(this.absolute(path))) === hash ? 'unchanged' : 'changed';
    } catch {
      return 'changed'; // It cannot be read, so it may have been changed.
    }
  }

  private isOwnFolder(path: string): boolean {
    try {
      return this.isOwnPath(path) && this.stat(path)?.isDirectory() === true;
    } catch {
      return false;
    }
  }

  private isOwnPath(path: string): boolean {
    return foldersAbove(path).every((folder) => this.stat(folder)?.isDirectory() === true);
  }

  private staysInside(path: string): boolean {
    try {
      return (realpathSync(this.absolute(path)) + sep).startsWith(realpathSync(this.root) + sep);
    } catch {
      return false;
    }
  }

  private stat(path: string): Stats | undefined {
    if (!this.seen.has(path)) {
      const cut = path.lastIndexOf('/');
      const above = path === '' ? undefined : cut < 0 ? '' : path.slice(0, cut);
      // A missing folder has no contents, so a first synth does not need to check each file.
      const isAbove = above === undefined || this.stat(above) !== undefined;
      this.seen.set(path, isAbove ? lstatOf(this.absolute(path)) : undefined);
    }
    return this.seen.get(path);
  }

  private absolute(path: string): string {
    return join(this.root, path);
  }

  private problem(type: FindingType, message: string): KvorumError {
    return new KvorumError(type, undefined, { message });
  }
}

function foldersAbove(path: string): string[] {
  const parts = path.split('/');
  return parts.slice(0, -1).map((_, i) => parts.slice(0, i + 1).join('/'));
}

function lstatOf(path: string): Stats | undefined {
  try {
    return lstatSync(path);
  } catch (e) {
    const { code } = e as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw e;
  }
}

/** The target of a path, with links followed; undefined when it does not exist. */
function followLinks(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}
