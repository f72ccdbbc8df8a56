import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { LAST_RELEASE } from '../lab/last-release';
import { checkout } from '../package/built';
import { isOwn, releasedPath } from './releases';
import { copyRelease } from './updates';
import { applyUpgrades } from './upgrades';

/** The last release's folder in test/released. */
export const LAST = LAST_RELEASE.slice(0, 7);

/** Copies the programs of the last release's user docs with their locks, and applies the changelog's upgrade steps. */
export function copyLastPrograms(folder: string): void {
  copyRelease(LAST, folder, (path) => !isOwn(path));
  const changelog = readFileSync(join(checkout, 'CHANGELOG.md'), 'utf8');
  applyUpgrades(releasedPath(LAST, 'upgrades'), join(folder, 'programs'), changelog);
}
