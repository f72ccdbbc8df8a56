import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

const WRITABLE_BY_ALL = 0o002;

/**
 * A folder and its parents, as far as they can belong to one project. The list does not leave a package or a repository,
 * and does not enter a folder such as /tmp, where anyone can put a file.
 */
export function projectFolders(start: string): readonly string[] {
  const folder = resolve(start);
  const parent = dirname(folder);
  const isLast = parent === folder || ['package.json', '.git'].some((name) => existsSync(join(folder, name)));
  const mode = statSync(parent, { throwIfNoEntry: false })?.mode ?? WRITABLE_BY_ALL;
  return isLast || (mode & WRITABLE_BY_ALL) !== 0 ? [folder] : [folder, ...projectFolders(parent)];
}

/** The names of the locks in a folder. Empty if the folder is missing, or does not allow a listing. */
export function lockFiles(folder = '.'): readonly string[] {
  try {
    return readdirSync(folder)
      .filter((name) => name.endsWith('.lock.json'))
      .sort();
  } catch {
    return [];
  }
}
