import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';

import { describeDiskProblem } from '../../app/writer/disk-problem';
import { ignoreErrors } from '../../app/writer/folders';
import { isRunning } from '../../app/writer/is-running';
import { KvorumError } from '../../core/errors/error';
import { readBytes } from '../../core/read-bytes';
import { systemProblem } from '../../machine/butane/local-files';
import { CommandError } from './errors';

const TEMPORARY_BYTES = 1024 * 1024;

/** A file that cannot be read or written, with the message that Go programs print. */
export class FileError extends CommandError {}

/** Reads a file, or the standard input if none is given. */
export function readInput(file: string | undefined): Buffer {
  const name = file ?? '/dev/stdin';
  try {
    return readBytes(file === undefined || file === '' ? 0 : file, name);
  } catch (e) {
    if (KvorumError.isKvorumError(e)) throw new FileError(e.message);
    const isOpen = ['EISDIR', 'EIO', 'EAGAIN'].includes((e as NodeJS.ErrnoException).code ?? '');
    const [verb, call] = isOpen ? ['read', 'read'] : ['open', 'open'];
    throw new FileError(`failed to ${verb} ${name}: ${systemProblem(call, name, e).message}`);
  }
}

/** Creates a file that must not exist. If writing fails, as on a full disk, no partial file is left. */
export function createFile(file: string, text: string, mode: number): void {
  const opened = openSync(file, 'wx', mode);
  try {
    writeFileSync(opened, text);
  } catch (e) {
    rmSync(file, { force: true });
    throw e;
  } finally {
    closeSync(opened);
  }
}

/** Writes a file. An existing one is replaced once the new one is written completely, and keeps its mode. */
export function writeOutput(file: string, text: string): void {
  try {
    const known = statSync(file, { throwIfNoEntry: false });
    if (lstatSync(file, { throwIfNoEntry: false }) === undefined) return createFile(file, text, 0o644);
    if (!known?.isFile()) return writeFileSync(file, text, { mode: 0o644 });
    accessSync(file, constants.W_OK);
    const real = realpathSync(file);
    removeUnfinished(real);
    const beside = `${real}.${process.pid}.new`;
    try {
      createFile(beside, text, known.mode & 0o777);
    } catch (e) {
      // The file may be writable even though its folder is not.
      if (!['EACCES', 'EPERM', 'EROFS'].includes((e as NodeJS.ErrnoException).code ?? '')) throw e;
      return writeFileSync(real, text);
    }
    try {
      chmodSync(beside, known.mode & 0o777);
      renameSync(beside, real);
    } catch (e) {
      rmSync(beside, { force: true });
      throw e;
    }
  } catch (e) {
    const disk = describeDiskProblem(e);
    if (disk !== undefined) throw new FileError(`${file} cannot be written: ${disk}`);
    throw new FileError(`failed to open ${file}: ${systemProblem('open', file, e).message}`);
  }
}

/** Removes what killed runs of `writeOutput` have left next to a file. */
function removeUnfinished(file: string): void {
  ignoreErrors(() => {
    for (const name of readdirSync(dirname(file))) {
      const [, target, owner] = /^(.+)\.(\d+)\.new$/.exec(name) ?? [];
      if (target === basename(file) && !isOtherProcess(Number(owner))) rmSync(join(dirname(file), name));
    }
  });
}

/** Whether another process with this ID is running. In a container, each run may have the same ID. */
export function isOtherProcess(pid: number): boolean {
  return pid !== process.pid && isRunning(pid);
}

/**
 * Creates a folder and its missing parents. Node's recursive mkdir would report a read-only disk as a missing file.
 *
 * @returns The outermost folder that was missing.
 */
export function createFolders(folder: string, mode?: number): string | undefined {
  if (existsSync(folder)) return undefined;
  const outermost = createFolders(dirname(folder), mode);
  try {
    mkdirSync(folder, mode);
  } catch (e) {
    if ((e as NodeJS.ErrnoException).code !== 'EEXIST') throw e;
  }
  return outermost ?? folder;
}

/**
 * Checks that the temporary folder has room. Without it, programs and scripts fail in ways that hide the cause.
 *
 * @throws CommandError if it is full, read-only or missing.
 */
export function requireTemporarySpace(): void {
  let probe: string | undefined;
  try {
    probe = mkdtempSync(join(tmpdir(), 'kvorum-probe-'));
    writeFileSync(join(probe, 'probe'), Buffer.alloc(TEMPORARY_BYTES));
  } catch (e) {
    const cause = describeDiskProblem(e) ?? (e as Error).message;
    throw new CommandError(
      `the temporary folder ${tmpdir()} cannot be written to: ${cause}. Set TMPDIR to another one`,
    );
  } finally {
    if (probe !== undefined) rmSync(probe, { recursive: true, force: true });
  }
}
