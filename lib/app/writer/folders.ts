import { chmodSync, existsSync, mkdirSync, rmdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

const FOLDER_MODE = 0o755;

/** The umask can only take away: under 077 nothing of the output is for others to read. */
export function withUmask(mode: number): number {
  return mode & ~process.umask();
}

/**
 * Creates a folder and its parents.
 *
 * @param made Receives those that did not exist, outermost first.
 */
export function makeFolder(path: string, made: string[]): void {
  for (const folder of missingFolders(path)) makeOne(folder, made);
}

function makeOne(folder: string, made: string[]): void {
  try {
    mkdirSync(folder, FOLDER_MODE);
    made.push(folder);
    chmodSync(folder, withUmask(FOLDER_MODE));
  } catch (e) {
    // Another process created it in the meantime.
    if ((e as NodeJS.ErrnoException).code !== 'EEXIST') throw e;
  }
}

/** Removes folders that were made, innermost first, as far as nothing is in them. */
export function removeEmpty(made: readonly string[]): void {
  for (const folder of [...made].reverse()) attempt(() => rmdirSync(folder));
}

/** Cleaning up goes as far as it can: the error that led to it is the one to report. */
export function attempt(action: () => void): void {
  try {
    action();
  } catch {
    // The error that led here is more important.
  }
}

/** The missing ones of a folder and its parents, outermost first. */
function missingFolders(path: string, known: ReadonlySet<string> = new Set()): string[] {
  const missing: string[] = [];
  for (let at = path; !known.has(at) && !existsSync(at); at = dirname(at)) missing.unshift(at);
  return missing;
}

/** The folders that a set of files needs and that do not exist. Changes nothing until it is told to. */
export class NeededFolders {
  private readonly known = new Set<string>();
  private readonly missing = new Set<string>();
  private readonly blocked = new Set<string>();
  private readonly made: string[] = [];

  /** All that will be made. */
  public get all(): readonly string[] {
    return [...this.missing, ...this.blocked];
  }

  /** Adds a folder. Where an old file is in the way, it can only be made when that is gone. */
  public add(folder: string): void {
    if (this.known.has(folder)) return;
    const missing = missingFolders(folder, this.known);
    const standing = missing[0] === undefined ? folder : dirname(missing[0]);
    const isFree = !this.blocked.has(standing) && (this.known.has(standing) || statSync(standing).isDirectory());
    for (const path of isFree ? missing : [standing, ...missing]) (isFree ? this.missing : this.blocked).add(path);
    for (const path of [folder, ...missing]) this.known.add(path);
  }

  /** Makes those that nothing is in the way of. */
  public makeFree(): void {
    for (const folder of this.missing) makeOne(folder, this.made);
  }

  /** Makes the others. */
  public makeBlocked(): void {
    for (const folder of this.blocked) makeFolder(folder, this.made);
  }

  /** Removes again what was made and is empty. */
  public undo(): void {
    removeEmpty(this.made);
  }
}
