import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { CommandError } from '../system/errors';
import type { SynthesizedCluster } from './deployed-clusters';
import { recordsBelow } from './deployed-clusters';
import type { Program } from './program';
import { readProgram } from './program';
import { digestOfFiles } from './program-digest';
import { planProgram } from './run-program';

/** The clusters in an earlier revision of the program, by name, with that program's digest if it is known. */
export type EarlierClusters = ReadonlyMap<string, ClusterRecord>;

/** The clusters, if any, in the output of an earlier revision of the program. Undefined if the path is not a folder. */
export function clustersOfOutput(folder: string): EarlierClusters | undefined {
  return statSync(folder, { throwIfNoEntry: false })?.isDirectory() === true ? byName(recordsBelow(folder)) : undefined;
}

/**
 * The clusters as the program described them at the merge base with a commit. That revision runs in a separate folder,
 * with the currently installed packages.
 *
 * @param reference A branch or a commit.
 * @param program The current program, used if that revision has no `cdk8s.yaml`.
 * @param seconds The timeout.
 * @param app The value of `--app`, which also applies to that revision.
 * @throws CommandError if git cannot find the commit, or that revision fails.
 */
export async function clustersSince(
  reference: string,
  program: Program,
  seconds: number,
  app?: string,
): Promise<EarlierClusters> {
  const [top = '', below = ''] = runGit('rev-parse', '--show-toplevel', '--show-prefix').split('\n');
  runGit('rev-parse', '--verify', '--quiet', '--end-of-options', `${reference}^{commit}`);
  const commit = runGit('merge-base', reference, 'HEAD');
  const place = mkdtempSync(join(tmpdir(), 'kvorum-since-'));
  try {
    const files = join(place, 'files');
    mkdirSync(join(files, below), { recursive: true });
    // A separate index file leaves the repository's index untouched.
    const env = { GIT_INDEX_FILE: join(place, 'index') };
    gitIn(top, env, 'read-tree', commit);
    gitIn(top, env, 'checkout-index', '--all', '--force', `--prefix=${files}/`);
    const paths = gitIn(top, env, 'ls-files', '-z').split('\0');
    const digest = digestOfFiles({ top, root: files, paths });
    linkPackages(top, files, below);
    const folder = join(files, below);
    const said: string[] = [];
    const before = readProgram(folder, app) ?? program;
    try {
      return await planProgram(before, { folder, seconds }, { write: (text) => said.push(text) }, (apps) =>
        byName(
          apps.flatMap((app) => recordsBelow(app.folder)),
          digest,
        ),
      );
    } catch (e) {
      if (!(e instanceof CommandError)) throw e;
      throw new CommandError(`cannot plan the program at ${commit.slice(0, 10)}: ${e.message}\n${said.join('')}`);
    }
  } finally {
    rmSync(place, { recursive: true, force: true });
  }
}

function byName(clusters: readonly SynthesizedCluster[], program?: string): EarlierClusters {
  return new Map(clusters.map(({ name, wanted }) => [name, { ...wanted, program }]));
}

/** Packages are next to the program, or above it. */
function linkPackages(top: string, files: string, below: string): void {
  for (let at = join(below, '.'); ; at = dirname(at)) {
    const packages = join(top, at, 'node_modules');
    const link = join(files, at, 'node_modules');
    if (existsSync(packages) && !existsSync(link)) symlinkSync(packages, link);
    if (at === '.') break;
  }
  for (let at = dirname(top); at !== dirname(at) && !existsSync(join(files, 'node_modules')); at = dirname(at)) {
    if (existsSync(join(at, 'node_modules'))) symlinkSync(join(at, 'node_modules'), join(files, 'node_modules'));
  }
}

function runGit(...args: readonly string[]): string {
  return gitIn('.', {}, ...args);
}

/** @throws CommandError with git's error message. */
function gitIn(folder: string, env: NodeJS.ProcessEnv, ...args: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync('git', args, {
    cwd: folder,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    maxBuffer: 1 << 26,
  });
  if (status === 0) return stdout.trimEnd();
  const reason = error?.message ?? stderr.trim().split('\n')[0] ?? '';
  const hint = reason === '' ? 'the commit is not in this clone: fetch it first' : reason;
  throw new CommandError(`git ${args[0]}: ${hint}`);
}
