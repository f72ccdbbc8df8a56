import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { outputPath } from './deployed-clusters';
import { lockFiles } from './last-output';

const WRITABLE_BY_ALL = 0o002;

/**
 * The nearest folder with a project's files, from the working folder upwards; or else the working folder. The search
 * does not leave a package or a repository, and does not enter a folder such as /tmp, where anyone can put a program.
 */
export function findProjectFolder(): string {
  const start = resolve('.');
  for (let folder = start; ; folder = dirname(folder)) {
    const has = (name: string): boolean => existsSync(join(folder, name));
    if (['cdk8s.yaml', outputPath({})].some(has) || hasLock(folder)) return folder;
    const parent = dirname(folder);
    const isLast = parent === folder || has('package.json') || has('.git');
    if (isLast || (statSync(parent).mode & WRITABLE_BY_ALL) !== 0) return start;
  }
}

function hasLock(folder: string): boolean {
  try {
    return lockFiles(folder).length > 0;
  } catch {
    // A parent folder may not allow a listing.
    return false;
  }
}
