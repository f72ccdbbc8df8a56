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

import { ignoreErrors, withUmask } from './folders';

/** A staged file that still has to be renamed. */
export interface Move {
  readonly temporary: string;
  readonly target: string;
  /** The target as it is shown in messages. */
  readonly shown: string;
}

const OWNER_ONLY = 0o600;

/**
 * Keeps files under temporary names until all of them are written.
 *
 * A file is created with mode 0600, and gets its final mode, minus the umask, before it is renamed.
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
 * Renames a file to its final name.
 *
 * Another file system may be mounted inside an output folder. The file is then copied to the target's file system
 * first. The copy is named after the temporary file, so that a retry replaces what an earlier attempt left.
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
      ignoreErrors(() => unlinkSync(copy));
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
    // A file system may be mounted twice, and renames between the mounts fail. Linux checks that before it looks for
    // the file.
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
