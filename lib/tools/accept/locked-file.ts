import { readFileSync } from 'node:fs';

import { Lock } from '../../changes/lock/lock';
import { CommandError } from '../system/errors';
import { writeOutput } from '../system/files';
import { takePidFile } from '../system/pid-file';

/**
 * Updates a lock file while excluding any other `kvorum accept`.
 *
 * @param change Returns the new lock. It gets undefined if there is none.
 * @param read Reads the current lock.
 * @returns Whether the file has changed.
 * @throws CommandError if another command is running, or a newer version of the library wrote the lock.
 */
export function changeLock(
  path: string,
  change: (lock: Lock | undefined) => Lock,
  read = (): Lock | undefined => Lock.read(path),
): boolean {
  const release = takePidFile(`${path}.accepting`, '`kvorum accept`');
  try {
    const lock = read();
    keepLaterFields(lock);
    const text = change(lock).toString();
    if (lock !== undefined && readFileSync(path, 'utf8') === text) return false;
    writeOutput(path, text);
    return true;
  } finally {
    release();
  }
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
