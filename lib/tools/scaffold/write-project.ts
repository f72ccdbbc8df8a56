import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { packageFolder, packageManifest } from '../package-manifest';
import { CommandError } from '../system/errors';
import { findOrigin } from './origin';
import { packSelf } from './package-archive';
import type { Versions } from './project-files';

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
  writeProject(folder, files);
  return Object.keys(files);
}

/** Writes new files below a folder. */
export function writeProject(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    // Another process may have created the file since the folder was checked.
    writeFileSync(join(folder, path), content, { flag: 'wx' });
  }
}

export function requireEmptyFolder(folder: string, given: string, example = 'kvorum init my-cluster'): void {
  const known = statSync(folder, { throwIfNoEntry: false });
  if (known === undefined) return;
  if (!known.isDirectory()) throw new CommandError(`${given} is a file: choose a new or empty folder`);
  // A freshly created or cloned repository also counts as empty.
  const [other] = readdirSync(folder).filter((name) => name !== '.git');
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
