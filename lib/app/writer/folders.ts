import { chmodSync, existsSync, mkdirSync, rmdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

const FOLDER_MODE = 0o755;

/** Applies the umask, which can only remove permissions. Under 077, other users can read none of the output. */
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

/** Removes the created folders that are empty, innermost first. */
export function removeEmpty(made: readonly string[]): void {
  for (const folder of [...made].reverse()) ignoreErrors(() => rmdirSync(folder));
}

/** Runs a best-effort cleanup action. Its error is ignored, so that the original error is reported. */
export function ignoreErrors(action: () => void): void {
  try {
    action();
  } catch {
    // The error that led here is more important.
  }
}

/** The folder and those of its parents that do not exist, outermost first. */
function missingFolders(path: string, known: ReadonlySet<string> = new Set()): string[] {
  const missing: string[] = [];
  for (let at = path; !known.has(at) && !existsSync(at); at = dirname(at)) missing.unshift(at);
  return missing;
}

/** The missing folders that a set of files needs. They are only created on request. */
export class NeededFolders {
  private readonly known = new Set<string>();
  private readonly missing = new Set<string>();
  private readonly blocked = new Set<string>();
  private readonly made: string[] = [];

  /** All folders that will be created. */
  public get all(): readonly string[] {
    return [...this.missing, ...this.blocked];
  }

  /** Adds a folder. If an old file blocks it, it can only be created after that file is removed. */
  public add(folder: string): void {
    if (this.known.has(folder)) return;
    const missing = missingFolders(folder, this.known);
    const standing = missing[0] === undefined ? folder : dirname(missing[0]);
    const isFree = !this.blocked.has(standing) && (this.known.has(standing) || statSync(standing).isDirectory());
    for (const path of isFree ? missing : [standing, ...missing]) (isFree ? this.missing : this.blocked).add(path);
    for (const path of [folder, ...missing]) this.known.add(path);
  }

  /** Creates the folders that no old file blocks. */
  public makeFree(): void {
    for (const folder of this.missing) makeOne(folder, this.made);
  }

  /** Creates the folders that were blocked. */
  public makeBlocked(): void {
    for (const folder of this.blocked) makeFolder(folder, this.made);
  }

  /** Removes the created folders that are empty. */
  public undo(): void {
    removeEmpty(this.made);
  }
}
