import { readFileSync, realpathSync, statSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';

import type { ReportRule } from '../report/rule';
import { encodeText } from '../text-bytes';
import { CANNOT_READ, ESCAPES, LINK_ESCAPES, NO_FILES_DIR } from './rules';

/** A local file could not be read. */
export class LocalFileError extends Error {
  public constructor(
    public readonly rule: ReportRule,
    message: string = rule.message,
  ) {
    super(message);
  }
}

const MESSAGES: Readonly<Record<string, string>> = {
  EEXIST: 'file exists',
  ENOENT: 'no such file or directory',
  ENOTDIR: 'not a directory',
  EISDIR: 'is a directory',
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  ELOOP: 'too many levels of symbolic links',
  ENAMETOOLONG: 'file name too long',
  EINVAL: 'invalid argument',
  // A NUL in the path, which Node itself detects.
  ERR_INVALID_ARG_VALUE: 'invalid argument',
  ENXIO: 'no such device or address',
};

/** The error for a failed system call, worded as in Go. */
export function systemProblem(call: string, path: string, error: unknown): LocalFileError {
  const { code = 'EIO' } = error as NodeJS.ErrnoException;
  return new LocalFileError(CANNOT_READ, `${call} ${path}: ${MESSAGES[code] ?? code}`);
}

/** The files directory: the only place that a config reads local files from. */
export class LocalFiles {
  private realFolder: string | undefined;

  /**
   * @param folder The files directory; undefined if local files are not read.
   * @param followsLinks Whether symlinks may point outside the directory, as butane allows.
   */
  public constructor(
    private readonly folder: string | undefined,
    private readonly followsLinks: boolean,
  ) {}

  /** Whether there is a files directory. */
  public get isGiven(): boolean {
    return this.folder !== undefined && this.folder !== '';
  }

  /**
   * Reads a local file.
   *
   * @throws LocalFileError if it cannot be read, or is outside the files directory.
   */
  public read(local: string): Buffer {
    const path = this.pathOf(local);
    this.checkLinks(path, 'open');
    try {
      // Reading a pipe would block, and a device might be endless.
      const stats = statSync(toSystemPath(path));
      if (!stats.isFile() && !stats.isDirectory()) throw new LocalFileError(CANNOT_READ, `open ${path}: not a file`);
      return readFileSync(toSystemPath(path));
    } catch (e) {
      if (e instanceof LocalFileError) throw e;
      const isDirectory = (e as NodeJS.ErrnoException).code === 'EISDIR';
      throw systemProblem(isDirectory ? 'read' : 'open', path, e);
    }
  }

  /**
   * Checks where the symlinks in a path resolve to.
   *
   * @param call The system call to name in the error message.
   * @throws LocalFileError if they resolve outside the files directory.
   */
  public checkLinks(path: string, call: string): void {
    if (this.followsLinks) return;
    let real: string;
    try {
      real = realpathSync.native(toSystemPath(path), { encoding: 'latin1' });
    } catch (e) {
      throw systemProblem(call, path, e);
    }
    // The path exists, so the files directory exists too.
    this.realFolder ??= realpathSync.native(this.folder!, { encoding: 'latin1' });
    if (!isInside(real, this.realFolder)) throw new LocalFileError(LINK_ESCAPES);
  }

  /**
   * Resolves a local path to a file, following all symlinks.
   *
   * @throws LocalFileError if the file does not exist.
   */
  public realPath(local: string): string {
    const path = this.pathOf(local);
    try {
      return realpathSync(toSystemPath(path));
    } catch (e) {
      throw systemProblem('open', path, e);
    }
  }

  /**
   * Resolves a local path against the files directory.
   *
   * @throws LocalFileError if there is no files directory, or the path is outside it.
   */
  public pathOf(local: string): string {
    if (this.folder === undefined || this.folder === '') throw new LocalFileError(NO_FILES_DIR);
    // An absolute path is also resolved against the files directory.
    const path = join(this.folder, local);
    const clean = path.length > 1 && path.endsWith(sep) ? path.slice(0, -1) : path;
    if (!isInside(resolve(clean), resolve(this.folder))) throw new LocalFileError(ESCAPES);
    return clean;
  }
}

function isInside(path: string, folder: string): boolean {
  return path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}

/** Converts a path to the form for system calls. It need not be valid UTF-8. */
function toSystemPath(path: string): string | Buffer {
  return /\p{Cs}/u.test(path) ? encodeText(path) : path;
}
