import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  lstatSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';

import { KvorumError } from '../../core/errors/error';
import { readBytes } from '../../core/read-bytes';
import { systemProblem } from '../../machine/butane/local-files';
import { CommandError } from './errors';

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
    throw new FileError(`failed to open ${file}: ${systemProblem('open', file, e).message}`);
  }
}
