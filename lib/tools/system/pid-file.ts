import { readFileSync, rmSync } from 'node:fs';

import { isRunning } from '../../app/writer/is-running';
import { CommandError } from './errors';
import { createFile } from './files';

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
      throw new CommandError(`${file} cannot be written: ${(e as Error).message}`);
    }
    const owner = Number(readFileSync(file, 'utf8'));
    // In a container, each run may have the same ID.
    if (owner !== process.pid && isRunning(owner))
      throw new CommandError(
        `another ${command} is running, process ${owner}. If that is another program, remove ${file}`,
      );
    release();
    take();
  }
  return release;
}
