/**
 * Returns Ignition's error message for an invalid path of a node, a device or a mount point.
 *
 * @returns undefined if the path is absolute and normalized.
 */
export function pathProblem(path: string): string | undefined {
  if (path === '') return 'path not specified';
  if (!path.startsWith('/')) return 'path not absolute';
  return cleanPath(path) === path ? undefined : 'path is not fully simplified';
}

/** Normalizes a path: no `//`, no `.`, no `..` after a name, no trailing `/`. */
export function cleanPath(path: string): string {
  const absolute = path.startsWith('/');
  const kept: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part !== '..') kept.push(part);
    else if (kept.length > 0 && kept.at(-1) !== '..') kept.pop();
    else if (!absolute) kept.push(part);
  }
  const clean = `${absolute ? '/' : ''}${kept.join('/')}`;
  return clean === '' ? '.' : clean;
}

/** Joins and normalizes paths. An absolute path is also treated as relative to the preceding folder. */
export function joinPaths(...parts: readonly string[]): string {
  const given = parts.filter((part) => part !== '');
  return given.length === 0 ? '' : cleanPath(given.join('/'));
}

/** The extension of a path, from the last dot of its last segment, such as `.service`; empty without a dot. */
export function extensionOf(path: string): string {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const dot = name.lastIndexOf('.');
  return dot < 0 ? '' : name.slice(dot);
}
