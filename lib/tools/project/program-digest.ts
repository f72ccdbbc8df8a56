import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

import { timeOfSynth } from '../../app/last-synth';
import { LIST_NAME } from '../../app/writer/written-list';
import { isPlain } from '../../core/schema/type-guards';

/** The files of one revision of a repository. */
export interface ProgramFiles {
  /** The root of the repository, which has the packages that the program runs with. */
  readonly top: string;
  /** The folder with the files. */
  readonly root: string;
  /** Their paths in it. */
  readonly paths: readonly string[];
}

/** Locks, documentation, and the library's own package archive. */
const NO_INPUT = /(?:^|\/)(?:[^/]+\.lock\.json|[^/]+\.md|kvorum-[^/]+\.tgz)$/;
const PACKAGES = /(?:^|\/)(?:package(?:-lock)?\.json|yarn\.lock|pnpm-lock\.yaml)$/;
const CODE = /\.[cm]?[jt]sx?$/;
const TEST = /\.(?:test|spec)\.[^.]+$/;
/** Possible source files of a program, outside hidden folders. Pipelines leave other files in a checkout. */
const SOURCE = /^(?!\.|.*\/\.).*\.(?:[cm]?[jt]sx?|json|ya?ml)$/;
/** Programs from an earlier `kvorum init` use this to choose their app. The clusters are the same either way. */
const PREVIEW = "process.argv.includes('--preview')";
/** Ways for a program to read values from outside the repository. */
const OUTSIDE =
  /\bprocess\b|\bfetch\(|\bDate\b|Math\.random|['"](?:node:)?(?:fs|fs\/promises|child_process|https?|os)['"]/;
/** A repository with more files also contains other programs, so its digest would change all the time. */
const MOST_FILES = 2000;

/**
 * A digest of all of a program's inputs, excluding the library version. While it stays the same, any change in the
 * output comes from the library. Only files that git tracks count. Anyone who can read the lock can also read those, so
 * the digest leaks no secret.
 *
 * @returns Undefined if the files do not fully determine the program.
 */
export function digestOfFiles({ top, root, paths }: ProgramFiles): string | undefined {
  const inputs = filterInputs(paths);
  if (inputs.length === 0 || inputs.length > MOST_FILES) return undefined;
  const hash = createHash('sha256');
  try {
    for (const path of inputs) {
      const content = PACKAGES.test(path)
        ? otherPackages(path, readFileSync(join(top, path), 'utf8'))
        : readFileSync(join(root, path), 'latin1');
      if (CODE.test(path) && !TEST.test(path) && OUTSIDE.test(content.replaceAll(PREVIEW, ''))) return undefined;
      hash.update(`${path}\0${content}\0`);
    }
  } catch {
    // A deleted file, a submodule, or a package list that is not JSON.
    return undefined;
  }
  return hash.digest('hex').slice(0, 12);
}

/**
 * The digest of the program in the working folder.
 *
 * @param output The folder of a synth, if the digest must be that of the program that wrote it.
 * @returns Undefined outside git, if there are untracked sources, or if files are newer than that synth.
 */
export function digestOfProgram(output?: string): string | undefined {
  const since = output === undefined ? Infinity : timeOfSynth(output);
  if (since === undefined) return undefined;
  const top = tryGit('.', 'rev-parse', '--show-toplevel')?.trimEnd();
  if (top === undefined) return undefined;
  const [paths, all] = [['--cached'], ['--cached', '--others', '--exclude-standard']].map(
    (options) => tryGit(top, 'ls-files', '-z', ...options)?.split('\0') ?? [],
  );
  const tracked = new Set(paths);
  const present = filterInputs(all!);
  if (present.some((path) => !tracked.has(path) && SOURCE.test(path))) return undefined;
  const inputs = present.filter((path) => tracked.has(path));
  // File timestamps are coarse, so a file with the same timestamp may be newer.
  const isNewer = (path: string): boolean =>
    (statSync(resolve(top, path), { throwIfNoEntry: false })?.ctimeMs ?? Infinity) >= since;
  return inputs.some(isNewer) ? undefined : digestOfFiles({ top, root: top, paths: inputs });
}

/**
 * Whether the program's input files are unchanged since the commit that last changed a lock. False if the lock has
 * uncommitted changes. Also false in a shallow clone, where the first commit seems to have added every file.
 */
export function isUnchangedSinceCommitOf(lock: string): boolean {
  const [top = '', isShallow] =
    tryGit('.', 'rev-parse', '--show-toplevel', '--is-shallow-repository')?.split('\n') ?? [];
  const commit = tryGit('.', 'log', '-1', '--format=%H', '--', lock)?.trim() ?? '';
  if (isShallow !== 'false' || commit === '' || tryGit('.', 'diff', '--quiet', commit, '--', lock) === undefined)
    return false;
  const changed = tryGit(top, 'diff', '--name-only', '--no-renames', '-z', commit)?.split('\0');
  if (changed === undefined) return false;
  const inputs = new Set(filterInputs([...(tryGit(top, 'ls-files', '-z')?.split('\0') ?? []), ...changed]));
  const hasSamePackages = (path: string): boolean => {
    const committed = tryGit(top, 'show', `${commit}:${path}`);
    try {
      return (
        committed !== undefined &&
        otherPackages(path, committed) === otherPackages(path, readFileSync(join(top, path), 'utf8'))
      );
    } catch {
      // The file is gone, or is not JSON.
      return false;
    }
  };
  return changed.filter((path) => inputs.has(path)).every((path) => PACKAGES.test(path) && hasSamePackages(path));
}

/** Excludes the folders that a synth has written. */
function filterInputs(paths: readonly string[]): readonly string[] {
  const outputs = paths.filter((path) => basename(path) === LIST_NAME).map((path) => `${dirname(path)}/`);
  return paths
    .filter((path) => path !== '' && !NO_INPUT.test(path) && !outputs.some((folder) => path.startsWith(folder)))
    .sort();
}

/** A package list without the library and without transitive dependencies. */
function otherPackages(file: string, text: string): string {
  if (!file.endsWith('.json')) return text;
  const json = JSON.parse(text, (key, value: unknown) =>
    key === 'kvorum' && typeof value === 'string' ? undefined : value,
  ) as unknown;
  if (!isPlain(json) || !isPlain(json.packages)) return JSON.stringify(json);
  const { packages } = json;
  const { dependencies, devDependencies } = isPlain(packages['']) ? packages[''] : {};
  const names = [dependencies, devDependencies].flatMap((named) => (isPlain(named) ? Object.keys(named) : []));
  return JSON.stringify(names.map((name) => packages[`node_modules/${name}`]));
}

/** The commit that is checked out. Undefined outside a git repository, or before its first commit. */
export function currentCommit(): string | undefined {
  return tryGit('.', 'rev-parse', '--verify', '--quiet', 'HEAD')?.trim();
}

function tryGit(folder: string, ...args: readonly string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: 1 << 26 });
  return status === 0 ? stdout : undefined;
}
