import { lstatSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { attempt } from './folders';
import { isRunning } from './is-running';

/** A temporary file of a release without run folders: it lay beside its target, and the name has the number of the process. */
const FORM = /^\.kvorum-(\d+)-\d+\.tmp$/;

/** The process may be of another host or container, where its number means something else. No synth takes this long. */
const OLD_ENOUGH = 3_600_000;

/**
 * Removes what killed synths of earlier releases have left: nobody else would, and it may hold a secret.
 *
 * @param folders Absolute paths; those that do not exist are passed over.
 */
export function removeOldTemporaries(folders: Iterable<string>): void {
  for (const folder of folders) {
    attempt(() => {
      for (const name of readdirSync(folder)) {
        const [, owner] = FORM.exec(name) ?? [];
        const path = join(folder, name);
        if (owner !== undefined && !isRunning(Number(owner)) && isOldFile(path)) attempt(() => rmSync(path));
      }
    });
  }
}

function isOldFile(path: string): boolean {
  const state = lstatSync(path);
  return state.isFile() && Date.now() - state.mtimeMs > OLD_ENOUGH;
}
