import { readFileSync } from 'node:fs';

import { Lock } from '../../changes/lock/lock';
import { writeOutput } from '../system/files';
import { takePidFile } from '../system/pid-file';
import type { TextSink } from '../system/text-sink';

/**
 * Updates a lock file while excluding any other `kvorum accept`. The command must have called `rejectNewerLock`.
 *
 * @param change Returns the new lock. It gets undefined if there is none.
 * @param read Reads the current lock.
 * @returns Whether the file has changed.
 * @throws CommandError if another command is running.
 */
export function changeLock(
  path: string,
  change: (lock: Lock | undefined) => Lock,
  read = (): Lock | undefined => Lock.read(path),
): boolean {
  const release = takePidFile(`${path}.accepting`, '`kvorum accept`');
  try {
    const lock = read();
    const text = change(lock).toString();
    if (lock !== undefined && readFileSync(path, 'utf8') === text) return false;
    writeOutput(path, text);
    return true;
  } finally {
    release();
  }
}

/** Runs an action that changes a lock, and passes on its messages only once it has succeeded: they say what was recorded. */
export function reportAfterwards<T>(out: TextSink, action: (held: TextSink) => T): T {
  let messages = '';
  const result = action({ write: (text) => (messages += text) });
  out.write(messages);
  return result;
}
