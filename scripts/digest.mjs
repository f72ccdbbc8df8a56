import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = resolve(fileURLToPath(import.meta.url), '../..');

/**
 * A digest of files and of everything in folders; empty when one is missing.
 *
 * @type {(paths: readonly string[], isIncluded?: (file: string) => boolean) => string}
 */
export function digestOf(paths, isIncluded = () => true) {
  const hash = createHash('sha256');
  for (const path of paths) {
    const at = join(root, path);
    if (!existsSync(at)) return '';
    const isFolder = statSync(at).isDirectory();
    const names = isFolder ? readdirSync(at, { recursive: true, encoding: 'utf8' }).sort() : [''];
    for (const file of names
      .map((name) => join(at, name))
      .filter((name) => isIncluded(name) && statSync(name).isFile())) {
      const content = readFileSync(file);
      hash.update(`${file.slice(root.length)}\0${content.length}\0`).update(content);
    }
  }
  return hash.digest('hex');
}
