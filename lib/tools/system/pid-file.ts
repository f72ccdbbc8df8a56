import { existsSync, readFileSync, rmSync } from 'node:fs';

import { describeDiskProblem } from '../../app/writer/disk-problem';
import { CommandError } from './errors';
import { createFile, isOtherProcess } from './files';

/** The file in a cluster's folder that `kvorum apply`, `restore` and `destroy` take. */
export const APPLY_PID_FILE = 'apply.pid';

/** The ID of another running process that has taken a file. */
export function findHolder(file: string): number | undefined {
  if (!existsSync(file)) return undefined;
  const holder = Number(readFileSync(file, 'utf8'));
  return isOtherProcess(holder) ? holder : undefined;
}

/**
 * Excludes other processes on this machine with a file. The file of a process that has exited is taken over.
 *
 * @param command The name of the command, for the error.
 * @returns The function that removes the file.
 * @throws CommandError if another process has the file, or it cannot be written.
 */
export function takePidFile(file: string, command: string): () => void {
  const take = (): void => createFile(file, `${process.pid}`, 0o644);
  const release = (): void => rmSync(file, { force: true });
  try {
    take();
  } catch (e) {
    if ((e as NodeJS.ErrnoException).code !== 'EEXIST') {
      throw new CommandError(`${file} cannot be written: ${describeDiskProblem(e) ?? (e as Error).message}`);
    }
    const owner = findHolder(file);
    if (owner !== undefined)
      throw new CommandError(
        `another ${command} is running, process ${owner}. If that is another program, remove ${file}`,
      );
    release();
    take();
  }
  return release;
}
