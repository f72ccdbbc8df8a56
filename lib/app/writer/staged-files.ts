import {
  closeSync,
  fchmodSync,
  openSync,
  readFileSync,
  renameSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { attempt, withUmask } from './folders';

/** A file that is written, and still has to get its name. */
export interface Move {
  readonly temporary: string;
  readonly target: string;
  /** The target as it is shown in messages. */
  readonly shown: string;
}

const OWNER_ONLY = 0o600;

/**
 * Files under temporary names, until all of them are written.
 *
 * A file has mode 0600 from the moment it exists, and gets its final mode, less the umask, before its final name.
 */
export class StagedFiles {
  private count = 0;

  /** @param folder The folder of the run. */
  public constructor(private readonly folder: string) {}

  /**
   * Writes a file under a temporary name.
   *
   * @returns Its path.
   */
  public stage(content: Uint8Array, mode: number): string {
    const temporary = join(this.folder, `${this.count++}.tmp`);
    writeNew(temporary, content, withUmask(mode), 'wx');
    return temporary;
  }
}

/**
 * Gives a file its final name.
 *
 * Another file system may be mounted inside of an output folder. There, the file is first copied to the one of its
 * target. The copy is named after the temporary file, so that a second try replaces what a first one left.
 */
export function give({ temporary, target }: Move): void {
  try {
    renameSync(temporary, target);
  } catch (e) {
    if ((e as NodeJS.ErrnoException).code !== 'EXDEV') throw e;
    const copy = join(dirname(target), `${basename(dirname(temporary))}-${basename(temporary)}`);
    try {
      writeNew(copy, readFileSync(temporary), statSync(temporary).mode & 0o7777, 'w');
      renameSync(copy, target);
    } catch (problem) {
      attempt(() => unlinkSync(copy));
      throw problem;
    }
    unlinkSync(temporary);
  }
}

/** Whether files can be renamed from one folder to another. Changes nothing. */
export function isOneFileSystem(from: string, to: string): boolean {
  if (from === to) return true;
  if (statSync(from).dev !== statSync(to).dev) return false;
  try {
    // One file system may be mounted twice, and nothing can be renamed from one mount to the other. Linux looks at that
    // before it looks for the file.
    renameSync(join(from, 'missing'), join(to, 'missing'));
  } catch (e) {
    return (e as NodeJS.ErrnoException).code !== 'EXDEV';
  }
  return true;
}

function writeNew(path: string, content: Uint8Array, mode: number, flags: 'w' | 'wx'): void {
  const fd = openSync(path, flags, OWNER_ONLY);
  try {
    writeFileSync(fd, content);
    fchmodSync(fd, mode);
  } finally {
    closeSync(fd);
  }
}
