import { existsSync, lstatSync, rmdirSync, unlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

import type { NeededFolders } from './folders';
import type { OutputFolder } from './output-folder';
import type { Move } from './staged-files';
import { give } from './staged-files';

/** The changes that a run makes to one output folder, once all of its files are staged. */
export interface FolderCommit {
  readonly folder: OutputFolder;
  readonly moves: readonly Move[];
}

/** Input of `Commit`. */
export interface CommitProps {
  readonly folders: readonly FolderCommit[];
  /** The lists of written files. */
  readonly lists: readonly Move[];
  /** A list that is no longer needed. */
  readonly dropped: string | undefined;
  readonly needed: NeededFolders;
}

/**
 * The second phase of writing: staged files are renamed, and old files are removed. Every step can be repeated, and
 * skips what is already done.
 */
export class Commit {
  /** The display paths of the files that have been renamed so far. */
  public readonly written: string[] = [];
  /** The display paths of the files that have been removed so far. */
  public readonly removed: string[] = [];

  public constructor(private readonly props: CommitProps) {}

  /** Creates the folders that no old file blocks. Nothing is removed yet. */
  public makeFolders(): void {
    this.props.needed.makeFree();
  }

  /** Removes the old files that are in the way of new ones. */
  public clear(): void {
    for (const { folder } of this.props.folders) {
      for (const path of folder.blocking) this.remove(folder, path);
      for (const path of folder.foldersInTheWay) {
        if (existsSync(join(folder.root, path))) rmdirSync(join(folder.root, path));
      }
    }
  }

  /** Renames every staged file to its final name. */
  public moveFiles(): void {
    this.props.needed.makeBlocked();
    for (const { moves } of this.props.folders) {
      for (const move of moves) {
        give(move);
        this.written.push(move.shown);
      }
    }
  }

  /** Removes the other old files. */
  public removeStale(): void {
    for (const { folder } of this.props.folders) {
      const gone = new Set(folder.blocking);
      for (const path of folder.stale) if (!gone.has(path)) this.remove(folder, path);
    }
  }

  /** Moves the lists of written files into place. */
  public moveLists(): void {
    for (const list of this.props.lists) give(list);
    const { dropped } = this.props;
    if (dropped !== undefined && existsSync(dropped)) unlinkSync(dropped);
  }

  /** Removes the created folders that are empty. */
  public abandon(): void {
    this.props.needed.undo();
  }

  /** Removes an old file. Also removes parent folders that an earlier run created and that are now empty. */
  private remove(folder: OutputFolder, path: string): void {
    const file = join(folder.root, path);
    // The file at this path may be new: from another output folder, or with a name that differs only in case.
    if (!existsSync(file) || !folder.isAsSeen(path, lstatSync(file))) return;
    unlinkSync(file);
    this.removed.push(join(folder.name, path));
    for (let above = dirname(path); folder.isDispensable(above); above = dirname(above)) {
      try {
        rmdirSync(join(folder.root, above));
      } catch {
        return; // It is not empty.
      }
    }
  }
}
