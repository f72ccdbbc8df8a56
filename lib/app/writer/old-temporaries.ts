import { lstatSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { ignoreErrors } from './folders';
import { isRunning } from './is-running';

/** A temporary file from a release without run folders. It is next to its target, and its name contains the PID. */
const FORM = /^\.kvorum-(\d+)-\d+\.tmp$/;

/** The PID may be from another host or container, so age is used as well. No synth takes this long. */
const OLD_ENOUGH = 3_600_000;

/**
 * Removes temporary files left by killed synths of earlier releases. Nothing else would, and they may contain secrets.
 *
 * @param folders Absolute paths. Missing folders are skipped.
 */
export function removeOldTemporaries(folders: Iterable<string>): void {
  for (const folder of folders) {
    ignoreErrors(() => {
      for (const name of readdirSync(folder)) {
        const [, owner] = FORM.exec(name) ?? [];
        const path = join(folder, name);
        if (owner !== undefined && !isRunning(Number(owner)) && isOldFile(path)) ignoreErrors(() => rmSync(path));
      }
    });
  }
}

function isOldFile(path: string): boolean {
  const state = lstatSync(path);
  return state.isFile() && Date.now() - state.mtimeMs > OLD_ENOUGH;
}
