import { existsSync, lstatSync, rmdirSync, unlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';

import type { NeededFolders } from './folders';
import type { OutputFolder } from './output-folder';
import type { Move } from './staged-files';
import { give } from './staged-files';

/** The changes of a run to one output folder, once all of its files are written. */
export interface FolderCommit {
  readonly folder: OutputFolder;
  readonly moves: readonly Move[];
}

/** Input of `Commit`. */
export interface CommitProps {
  readonly folders: readonly FolderCommit[];
  /** The lists of what was written. */
  readonly lists: readonly Move[];
  /** A list that there is no more. */
  readonly dropped: string | undefined;
  readonly needed: NeededFolders;
}

/**
 * The second half of writing: files get their names, and old ones go. All steps can be taken again: what is done already
 * is left out.
 */
export class Commit {
  /** The files that have their names now, as shown. */
  public readonly written: string[] = [];
  /** The files that are gone now, as shown. */
  public readonly removed: string[] = [];

  public constructor(private readonly props: CommitProps) {}

  /** Makes the folders that nothing is in the way of. Nothing is lost by then. */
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

  /** Gives every file its name. */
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

  /** Puts the lists in place. */
  public moveLists(): void {
    for (const list of this.props.lists) give(list);
    const { dropped } = this.props;
    if (dropped !== undefined && existsSync(dropped)) unlinkSync(dropped);
  }

  /** Removes the folders that were made and hold nothing. */
  public abandon(): void {
    this.props.needed.undo();
  }

  /** Removes an old file, and its parent folders, if an earlier run created them and they are now empty. */
  private remove(folder: OutputFolder, path: string): void {
    const file = join(folder.root, path);
    // The file there now may be new: of another output folder, or with a name that differs only in case.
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
