import {
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { describeDiskProblem } from '../../app/writer/disk-problem';
import { packageFolder, packageManifest } from '../package-manifest';
import { CommandError } from '../system/errors';
import { createFolders, isOtherProcess } from '../system/files';
import { findOrigin } from './origin';
import { packSelf } from './package-archive';
import type { Versions } from './project-files';

// The name of the folder in which a project is assembled ends with this, and the process ID.
const UNFINISHED = '.kvorum-unfinished-';
// Nothing can be synthesized without this file.
const ENTRY_POINT = 'main.ts';
// In the hidden folder: the names that are about to be moved out of it.
const MOVING = '.moving';

/** Writes a project that depends on this copy of the library, and returns the paths of its files. */
export function createProject(
  folder: string,
  filesFor: (versions: Versions) => Readonly<Record<string, string>>,
): readonly string[] {
  const { version, peerDependencies, devDependencies } = packageManifest();
  const origin = findOrigin(packageFolder(), version);
  // The package is copied into the project, because a path outside the repository would exist only on this machine.
  const archive = `vendor/kvorum-${version}.tgz`;
  const kvorum = origin.type === 'git' ? origin.url : origin.type === 'registry' ? `^${version}` : `file:${archive}`;
  const files = {
    ...filesFor({ ...devDependencies, ...peerDependencies, kvorum }),
    ...(origin.type === 'other' && { [archive]: packSelf() }),
  };
  writeAllOrNothing(folder, files);
  return Object.keys(files);
}

type ProjectFiles = Readonly<Record<string, string | Buffer>>;

/**
 * A project with only some of its manifests would synthesize, and a tool that prunes would delete the other objects. So
 * it is assembled in a hidden folder, and then moved.
 *
 * @throws CommandError if a file cannot be written.
 */
function writeAllOrNothing(folder: string, files: ProjectFiles): void {
  // An existing folder may be the working folder, a repository or a mount point, so it is filled, not replaced.
  const isNew = !existsSync(folder);
  const parent = isNew ? dirname(folder) : folder;
  const prefix = isNew ? `.${basename(folder)}${UNFINISHED}` : UNFINISHED;
  const staging = join(parent, `${prefix}${process.pid}`);
  let outermostCreated: string | undefined;
  const moved: string[] = [];
  try {
    outermostCreated = createFolders(parent);
    for (const name of isNew ? [] : findLeftovers(folder)) rmSync(join(folder, name), { recursive: true });
    rmSync(staging, { recursive: true, force: true });
    writeProject(staging, files);
    requireEmptyFolder(folder, folder);
    if (isNew) renameSync(staging, folder);
    else {
      const names = readdirSync(staging).sort((a, b) => Number(a === ENTRY_POINT) - Number(b === ENTRY_POINT));
      writeFileSync(join(staging, MOVING), names.join('\n'));
      for (const name of names) {
        renameSync(join(staging, name), join(folder, name));
        moved.push(join(folder, name));
      }
    }
  } catch (e) {
    for (const path of [staging, ...moved]) rmSync(path, { recursive: true, force: true });
    if (outermostCreated !== undefined) removeEmptyFolders(parent, outermostCreated);
    const { syscall, message } = e as NodeJS.ErrnoException;
    if (syscall === undefined) throw e;
    const cause = describeDiskProblem(e) ?? message;
    throw new CommandError(`the project cannot be written to ${folder}, and nothing was changed: ${cause}`);
  }
  // These include the folders of runs that were killed.
  for (const name of readdirSync(parent)) {
    const isStaging = name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length));
    if (isStaging) rmSync(join(parent, name), { recursive: true, force: true });
  }
}

/** The entries that killed runs have moved into a folder, and that nobody has edited since. */
function findLeftovers(folder: string): readonly string[] {
  const entries = readdirSync(folder);
  return entries.flatMap((name) => {
    const [list, entryPoint] = [join(folder, name, MOVING), join(folder, name, ENTRY_POINT)];
    // The entry point is moved last, so without it the project is complete.
    if (!name.startsWith(UNFINISHED) || !existsSync(list) || !existsSync(entryPoint)) return [];
    if (isOtherProcess(Number(name.slice(UNFINISHED.length)))) return [];
    const { mtimeMs } = statSync(list);
    return readFileSync(list, 'utf8')
      .split('\n')
      .filter((one) => entries.includes(one) && !existsSync(join(folder, name, one)))
      .filter((one) => !hasNewerFile(join(folder, one), mtimeMs));
  });
}

function hasNewerFile(path: string, time: number): boolean {
  const entry = lstatSync(path);
  if (!entry.isDirectory()) return entry.mtimeMs > time;
  return readdirSync(path).some((name) => hasNewerFile(join(path, name), time));
}

/** Removes a folder and its parents up to `outermost`, as far as they are empty. */
function removeEmptyFolders(folder: string, outermost: string): void {
  for (let at = folder; at.startsWith(outermost) && readdirSync(at).length === 0; at = dirname(at)) rmdirSync(at);
}

/** Writes new files below a folder. */
export function writeProject(folder: string, files: ProjectFiles): void {
  for (const [path, content] of Object.entries(files)) {
    createFolders(dirname(join(folder, path)));
    writeFileSync(join(folder, path), content, { flag: 'wx' });
  }
}

/** @throws CommandError unless the folder is missing or empty. */
export function requireEmptyFolder(folder: string, given: string, example = 'kvorum init my-cluster'): void {
  const known = statSync(folder, { throwIfNoEntry: false });
  if (known === undefined) return;
  if (!known.isDirectory()) throw new CommandError(`${given} is a file: choose a new or empty folder`);
  // A freshly created or cloned repository also counts as empty.
  const ignored = ['.git', ...findLeftovers(folder)];
  const other = readdirSync(folder).find((name) => !ignored.includes(name) && !name.startsWith(UNFINISHED));
  if (other !== undefined) {
    throw new CommandError(`${given} is not empty (${other}): choose a new or empty folder, for example ${example}`);
  }
}

/** A valid npm package name for a folder. */
export function packageNameFor(folder: string): string {
  const words = basename(folder)
    .toLowerCase()
    .split(/[^a-z0-9]/);
  const name = words.filter((word) => word !== '').join('-');
  return name === '' || name === 'kvorum' ? 'my-cluster' : name;
}
