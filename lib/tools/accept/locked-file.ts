import { readFileSync, rmSync } from 'node:fs';

import { isRunning } from '../../app/writer/is-running';
import { Lock } from '../../changes/lock/lock';
import { CommandError } from '../system/errors';
import { createFile, writeOutput } from '../system/files';

/**
 * Updates a lock file while excluding any other `kvorum accept`.
 *
 * @param change Returns the new lock. It gets undefined if there is none.
 * @returns Whether the file has changed.
 * @throws CommandError if another command is running, or a newer version of the library wrote the lock.
 */
export function changeLock(path: string, change: (lock: Lock | undefined) => Lock): boolean {
  return withExclusiveLock(path, () => {
    const lock = Lock.read(path);
    keepLaterFields(lock);
    const text = change(lock).toString();
    if (lock !== undefined && readFileSync(path, 'utf8') === text) return false;
    writeOutput(path, text);
    return true;
  });
}

/** @throws CommandError when the lock holds fields of a newer library: writing it would lose them. */
function keepLaterFields(lock: Lock | undefined): void {
  const [first, ...others] = lock?._later ?? [];
  if (first === undefined) return;
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  throw new CommandError(
    `a newer version of the library has written ${first}${more} into the lock: update the library, then accept`,
  );
}

/** Runs an action while no other `kvorum accept` changes the same lock. */
function withExclusiveLock<T>(lock: string, action: () => T): T {
  const mark = `${lock}.accepting`;
  const take = (): void => createFile(mark, `${process.pid}`, 0o644);
  try {
    take();
  } catch (e) {
    if ((e as NodeJS.ErrnoException).code !== 'EEXIST')
      throw new CommandError(`${lock} cannot be changed: ${(e as Error).message}`);
    const owner = Number(readFileSync(mark, 'utf8'));
    if (isRunning(owner)) throw new CommandError(`another \`kvorum accept\` is running, process ${owner}`);
    rmSync(mark, { force: true });
    take();
  }
  try {
    return action();
  } finally {
    rmSync(mark, { force: true });
  }
}
