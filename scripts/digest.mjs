import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = resolve(fileURLToPath(import.meta.url), '../..');

/** A digest of files and of everything in folders; empty when one is missing. */
export function digestOf(paths) {
  const hash = createHash('sha256');
  for (const path of paths) {
    const at = join(root, path);
    if (!existsSync(at)) return '';
    const isFolder = statSync(at).isDirectory();
    const names = isFolder ? readdirSync(at, { recursive: true, encoding: 'utf8' }).sort() : [''];
    for (const file of names.map((name) => join(at, name)).filter((name) => statSync(name).isFile())) {
      hash.update(`${file.slice(root.length)}\0${readFileSync(file).length}\0`).update(readFileSync(file));
    }
  }
  return hash.digest('hex');
}
