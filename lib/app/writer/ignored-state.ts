import { appendFileSync, mkdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { KvorumError } from '../../core';
import { APP } from '../codes';
import { trackedFiles } from './git-index';
import { IGNORE_FILE, ignoreTest, lineFor, readIgnoreFile } from './ignore-file';

/** Keeps a Terraform state and its backups out of git. The .gitignore next to it belongs to the user, so this only appends. */
export function ignoreState(path: string): void {
  const folder = dirname(path);
  const rules = readIgnoreFile(folder) ?? '';
  if (filesOf(path).every(ignoreTest(rules))) return;
  mkdirSync(folder, { recursive: true });
  appendFileSync(join(folder, IGNORE_FILE), `${/[^\n]$/.test(rules) ? '\n' : ''}${lineFor(basename(path))}*\n`);
}

/** Rejects a state that git tracks, because no .gitignore applies to it. */
export function validateUntrackedState(path: string): readonly KvorumError[] {
  const tracked = trackedFiles(dirname(path));
  const name = filesOf(path).find((one) => tracked.has(one));
  if (name === undefined) return [];
  const details = {
    message: `git tracks ${join(dirname(path), name)}, and Terraform copies the secrets of its stack into the state`,
    fix: 'move the state to a remote backend, or back it up: a pull deletes the copies of your colleagues. Then run `git rm --cached` on the file, and rotate the secrets that were committed',
  };
  return [new KvorumError(APP.trackedSecret, undefined, details)];
}

function filesOf(path: string): readonly string[] {
  return [basename(path), `${basename(path)}.backup`];
}
