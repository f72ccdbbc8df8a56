import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { newFolder, removeFolder } from '../support/folders';
import type { Written } from './written';
import { fromText } from './written';

const checkout = join(__dirname, '../..');

/** A path below test/released. */
export const releasedPath = (...path: readonly string[]): string => join(__dirname, ...path);

/** The releases that have a folder, such as `programs` or `locks`. */
export const releasesWith = (folder: string): readonly string[] =>
  readdirSync(__dirname).filter((name) => existsSync(releasedPath(name, folder)));

/** What a program wrote with its own release. */
export function writtenByRelease(release: string, program: string): Written {
  return fromText(readFileSync(releasedPath(release, 'written', program.replace(/ts$/, 'txt')), 'utf8'));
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
