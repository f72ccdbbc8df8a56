/** The changelog's upgrade steps, as patches for the programs of the last release. */
import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';

import { textsBelow } from '../support/folders';

/**
 * Applies the patches in a folder, in the order of their names.
 *
 * @param programs The folder to which the paths in the patches are relative.
 * @throws if a patch does not apply, or if its first line does not quote the newest section of the changelog.
 */
export function applyUpgrades(patches: string, programs: string, changelog: string): void {
  const newest = (changelog.split(/^## /m)[1] ?? '').replace(/\s+/g, ' ');
  for (const [name, patch] of Object.entries(textsBelow(patches))) {
    const entry = /^Changelog: (\S.*)/.exec(patch)?.[1];
    if (entry === undefined) throw new Error(`${name} must start with "Changelog: " and a quote of its upgrade step`);
    if (!newest.includes(entry))
      throw new Error(`${name}: the newest section of CHANGELOG.md does not have "${entry}"`);
    // Inside a repository, git would take the paths from its root, and skip them without an error.
    const env = { PATH: process.env.PATH, GIT_CEILING_DIRECTORIES: dirname(programs) };
    const { status, stderr } = spawnSync('git', ['apply'], { cwd: programs, env, input: patch, encoding: 'utf8' });
    if (status !== 0) throw new Error(`${name} does not apply:\n${stderr}`);
  }
}
