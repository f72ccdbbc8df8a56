/** The version of this library. It repeats package.json, which single-file programs cannot read. */
export const LIBRARY_VERSION = '0.6.0';

/** Whether one release came before another. Both are three numbers: `0.10.0`. */
export function isOlderRelease(release: string, other: string): boolean {
  return release.localeCompare(other, 'en', { numeric: true }) < 0;
}
