import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join, sep } from 'node:path';

import { KvorumError } from '../../core/errors/error';
import { quoteBashWord } from '../../core/output/bash-word';
import { APP } from '../codes';
import { ignoreErrors } from './folders';
import { trackedFiles } from './git-index';
import {
  IGNORE_ALL,
  IGNORE_FILE,
  ignoreTest,
  readIgnoreFile,
  withIgnored,
  withoutIgnored,
  writeIgnoreFile,
} from './ignore-file';
import type { OutputFolder } from './output-folder';
import type { OutputLock } from './output-lock';
import { RUN_PREFIX } from './run-name';
import type { Writer } from './writer';
import { LIST_NAME, SECRET_LIST_NAME } from './written-list';

/**
 * Keeps files with secrets out of git, with a .gitignore in their output folder. It is written whatever other rules say,
 * and outside a worktree too: rules change, and `git init` may come later.
 */
export class IgnoredSecrets {
  /** The files with secrets that git would take nevertheless. */
  public readonly errors: KvorumError[] = [];
  /** The text of each folder's .gitignore. */
  private readonly texts = new Map<string, string>();
  /** The folders that have no .gitignore yet, each with its files with secrets. */
  private readonly created = new Map<string, readonly string[]>();

  /** @param writers What is about to be written. */
  public constructor(writers: readonly Writer[]) {
    for (const writer of writers) for (const folder of writer.folders) this.plan(writer, folder);
  }

  /** Writes the .gitignore files. */
  public write(lock: OutputLock): void {
    for (const [folder, text] of this.texts) writeIgnoreFile(lock, folder, text);
  }

  /** After a failure, removes each new .gitignore that has nothing to protect. */
  public revert(): void {
    for (const [folder, secrets] of this.created) {
      if (secrets.some((path) => existsSync(join(folder, path)))) continue;
      ignoreErrors(() => rmSync(join(folder, IGNORE_FILE)));
    }
  }

  private plan(writer: Writer, folder: OutputFolder): void {
    const secrets = pathsOf(folder, true);
    const isHome = folder.root === writer.home;
    // A weak secret can be guessed from the hashes in this list.
    if (isHome && writer.folders.some((one) => pathsOf(one, true).length > 0)) secrets.push(SECRET_LIST_NAME);
    const earlier = readIgnoreFile(folder.root);
    const text = earlier && withoutIgnored(earlier, pathsOf(folder, false));
    if (secrets.length === 0) {
      if (text !== undefined) this.texts.set(folder.root, text);
      return;
    }
    const tracked = trackedFiles(folder.root);
    const taken = secrets.filter((path) => tracked.has(path));
    if (taken.length > 0) this.errors.push(trackedSecretsError(folder.name, taken));
    this.errors.push(...validateOwnRules(folder, secrets));
    if (text === undefined) this.created.set(folder.root, secrets);
    // A user who has committed the other files will also want to commit new ones.
    const hidesAll = isHome && text === undefined && tracked.size === 0 && isOurs(writer, folder);
    this.texts.set(folder.root, hidesAll ? IGNORE_ALL : withIgnored(text, secrets));
  }
}

/** The error about files with secrets that git tracks, so that no .gitignore applies to them. */
export function trackedSecretsError(folder: string, paths: readonly string[]): KvorumError {
  const files = paths.map((path) => join(folder, path));
  const more = files.length === 1 ? '' : ` and ${files.length - 1} more`;
  return new KvorumError(APP.trackedSecret, undefined, {
    message: `git tracks ${files[0]}${more}`,
    fix: `run \`git rm --cached ${files.map(quoteBashWord).join(' ')}\`, and rotate the secrets that were committed. If GitOps applies a manifest among them, first deliver its objects in another way, or they are pruned`,
  });
}

function pathsOf(folder: OutputFolder, areSecret: boolean): string[] {
  return folder.files.filter(({ secret }) => secret === areSecret).map(({ path }) => path);
}

/** A .gitignore that the program writes replaces ours. */
function validateOwnRules(folder: OutputFolder, secrets: readonly string[]): readonly KvorumError[] {
  const own = folder.files.find(({ path }) => path === IGNORE_FILE);
  if (own === undefined) return [];
  const isIgnored = ignoreTest(Buffer.from(own.content()).toString());
  const open = secrets.find((path) => !isIgnored(path));
  if (open === undefined) return [];
  const message = `the program writes ${join(folder.name, IGNORE_FILE)}, which does not ignore ${open}`;
  return [new KvorumError(APP.trackedSecret, undefined, { message, fix: 'remove that OutputFile, or add the line' })];
}

/** Whether the folder that holds the list contains only our files. Users may want to commit other files, or manifests. */
function isOurs(writer: Writer, folder: OutputFolder): boolean {
  if (writer.folders.some(({ root }) => root.startsWith(folder.root + sep))) return false;
  const names = new Set([LIST_NAME, SECRET_LIST_NAME]);
  for (const path of [...writer.knownPaths, ...folder.files.map((file) => join(folder.root, file.path))]) {
    if (path.startsWith(folder.root + sep)) names.add(path.slice(folder.root.length + 1).split(sep)[0]!);
  }
  return readdirSync(folder.root).every((name) => names.has(name) || name.startsWith(RUN_PREFIX));
}
