import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/**
 * Where a copy of the library came from. `other` is anything that another machine may be unable to fetch: a file, an
 * archive URL, a checkout, a link, a global installation, or an installation by another package manager.
 */
export type Origin =
  { readonly type: 'registry' } | { readonly type: 'git'; readonly url: string } | { readonly type: 'other' };

interface LockEntry {
  /** Set if the package is installed under an alias. */
  readonly name?: string;
  readonly version?: string;
  /** Missing for a registry if npm has the option omit-lockfile-registry-resolved. */
  readonly resolved?: string;
}

const DEPENDENCY_FIELDS = ['dependencies', 'devDependencies', 'optionalDependencies'] as const;

/**
 * Finds the origin in npm's records. Anybody can publish a package named kvorum, so the result is `registry` only if
 * both npm's record and the installing project's package.json confirm it.
 *
 * @param folder The folder of the library.
 * @param version Its version.
 */
export function findOrigin(folder: string, version: string): Origin {
  const modules = dirname(folder);
  if (basename(folder) !== 'kvorum' || basename(modules) !== 'node_modules') return { type: 'other' };
  const lock = tryReadJsonFile(join(modules, '.package-lock.json')) as
    { packages?: Record<string, LockEntry> } | undefined;
  const entry = lock?.packages?.['node_modules/kvorum'];
  if (entry === undefined) return { type: 'other' };
  const { resolved, name = 'kvorum' } = entry;
  if (resolved !== undefined && isSharedGitUrl(resolved)) return { type: 'git', url: resolved };
  const isDownloaded = resolved === undefined || /^https?:/.test(resolved);
  const isRegistry = isDownloaded && name === 'kvorum' && entry.version === version && usesRegistry(dirname(modules));
  return { type: isRegistry ? 'registry' : 'other' };
}

/** Whether other machines can fetch the URL, and it is safe to commit. Over HTTP, a user name is often a token. */
function isSharedGitUrl(url: string): boolean {
  return /^git(?:\+ssh|\+https?)?:\/\//.test(url) && !/^git\+https?:\/\/[^/@]*@/.test(url);
}

/** Whether a project depends on kvorum by a version range or a tag, rather than a URL, a path or an alias. */
function usesRegistry(project: string): boolean {
  const manifest = tryReadJsonFile(join(project, 'package.json')) as Record<string, { kvorum?: string }> | undefined;
  const specs = DEPENDENCY_FIELDS.flatMap((field) => manifest?.[field]?.kvorum ?? []);
  return specs.length > 0 && specs.every((spec) => !/[:/\\]|^\.|\.(?:tgz|tar|gz)$/.test(spec));
}

function tryReadJsonFile(path: string): unknown {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
}
