/**
 * The recorded files of each release, in test/released/COMMIT. A file whose text is already stored is only an entry in the
 * release's same.json: the stored file, and the paths that have its text.
 */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { write } from '../lab/files';
import { textsBelow } from '../support/folders';

/** Texts by their paths. */
export type Files = Readonly<Record<string, string>>;

const INDEX = 'same.json';
const opened = new Map<string, Files>();

export const listReleases = (): readonly string[] =>
  readdirSync(__dirname).filter((name) => existsSync(join(__dirname, name, INDEX)));

/** The files of a release in one of its folders, such as `programs` or `locks/pages/ci-1`, by their paths in that folder. */
export function filesOf(release: string, folder: string): Files {
  if (!opened.has(release)) opened.set(release, open(release));
  const files = opened.get(release)!;
  const paths = Object.keys(files).filter((path) => path.startsWith(`${folder}/`));
  return Object.fromEntries(paths.sort().map((path) => [path.slice(folder.length + 1), files[path]!]));
}

function open(release: string): Files {
  const { [INDEX]: index, ...files } = textsBelow(join(__dirname, release));
  for (const [stored, paths] of Object.entries<string[]>(JSON.parse(index!))) {
    const text = readFileSync(join(__dirname, stored), 'utf8');
    for (const path of paths) files[path] = text;
  }
  return files;
}

export function unpack(files: Files, folder: string): void {
  for (const [path, text] of Object.entries(files)) write(join(folder, path), text);
}

/**
 * Stores a release, or replaces it.
 *
 * @throws if another release refers to its files.
 */
export function storeRelease(release: string, files: Files): void {
  const places = new Map<string, string>();
  for (const other of listReleases().filter((name) => name !== release)) {
    const { [INDEX]: index, ...stored } = textsBelow(join(__dirname, other));
    if (index!.includes(`"${release}/`)) throw new Error(`${release} cannot be replaced: ${other} refers to its files`);
    for (const [path, text] of Object.entries(stored)) places.set(text, `${other}/${path}`);
  }
  rmSync(join(__dirname, release), { recursive: true, force: true });
  const same: Record<string, string[]> = {};
  for (const path of Object.keys(files).sort()) {
    const text = files[path]!;
    const place = places.get(text);
    if (place === undefined) {
      write(join(__dirname, release, path), text);
      places.set(text, `${release}/${path}`);
    } else {
      (same[place] ??= []).push(path);
    }
  }
  write(join(__dirname, release, INDEX), `${JSON.stringify(same, undefined, 1)}\n`);
}
