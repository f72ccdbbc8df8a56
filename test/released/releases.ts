import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

import { newFolder, removeFolder } from '../support/folders';
import { filesOf, listReleases } from './store';
import type { Files } from './store';
import type { Written } from './written';

const checkout = join(__dirname, '../..');

/** A path below test/released. */
export const releasedPath = (...path: readonly string[]): string => join(__dirname, ...path);

/** The releases that have a folder, such as `programs` or `locks`. */
export const releasesWith = (folder: string): readonly string[] =>
  listReleases().filter((release) => Object.keys(filesOf(release, folder)).length > 0);

/** The programs of a release with their source files. Those of `examples` and `init` are folders with a main.ts. */
export function programsOf(release: string): ReadonlyMap<string, Files> {
  const programs = new Map<string, Files>();
  for (const [path, text] of Object.entries(filesOf(release, 'programs'))) {
    const program = /^(?:examples|init)\//.test(path) ? `${dirname(path)}/main.ts` : path;
    programs.set(program, { ...programs.get(program), [path]: text });
  }
  return programs;
}

/** The folder of a program below `written` and `locks`. */
export const folderOf = (program: string): string => program.replace(/(?:\/main)?\.ts$/, '');

/** What a program wrote with its own release. */
export function writtenByRelease(release: string, program: string): Written {
  return new Map(Object.entries(filesOf(release, `written/${folderOf(program)}`)));
}

/** A new folder in the checkout, from which programs can import the package by its name. */
export function newProgramFolder(): string {
  mkdirSync(join(checkout, 'temp'), { recursive: true });
  return mkdtempSync(join(checkout, 'temp/released-'));
}

/** Runs a script that takes the path of a JSON file as its last argument, and returns what it wrote there, by program. */
export async function resultsOf<T>(script: string, ...args: readonly string[]): Promise<Readonly<Record<string, T>>> {
  const folder = newFolder();
  try {
    const results = join(folder, 'results.json');
    await promisify(execFile)(process.execPath, [join(checkout, script), ...args, results], { maxBuffer: 1 << 26 });
    return JSON.parse(readFileSync(results, 'utf8')) as Record<string, T>;
  } finally {
    removeFolder(folder);
  }
}
