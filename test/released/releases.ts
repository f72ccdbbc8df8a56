/** The recorded releases, in test/released/COMMIT. docs/contributing/compatibility.md describes their files. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A path below test/released. */
export const releasedPath = (...path: readonly string[]): string => join(__dirname, ...path);

export const listReleases = (): readonly string[] => readdirSync(__dirname).filter((name) => /^[\da-f]{7}$/.test(name));

/** The releases that have a file or folder, such as `locks`. */
export const releasesWith = (path: string): readonly string[] =>
  listReleases().filter((release) => existsSync(releasedPath(release, path)));

/** Whether a program, or a path below `programs` or `locks`, was written for the tests and is not from the user docs. */
export const isOwn = (program: string): boolean => program.split('/')[0] === 'own';

/** The lists in one of a release's JSON files, by program. Empty if the release has no such file. */
export function readLists(release: string, file: string): Readonly<Record<string, readonly string[]>> {
  const path = releasedPath(release, file);
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
}
