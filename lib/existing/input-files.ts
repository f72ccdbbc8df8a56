import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { joinErrors, KvorumError, raise } from '../core/errors/error';
import { readBytes } from '../core/read-bytes';
import { EXISTING } from './codes';

/** A file, the standard input, or a file inside a Secret or ConfigMap. */
export interface InputFile {
  /** Its name in messages. */
  readonly name: string;
  readonly content: Uint8Array | string;
  /** Whether it was found in a folder, which may also contain files of other tools. */
  readonly isFound?: boolean;
  /** Why a file in a folder cannot be read. It is reported together with the problems of the other files. */
  readonly failure?: string;
}

const READ = /\.(?:ya?ml|json|bu|fcc|ign|cfg|conf)$/i;

/**
 * Reads files, and the configuration files in folders, in the order of their names. Hidden entries and node_modules are
 * skipped, and a file that several paths or links lead to is read once.
 *
 * @throws KV9001 for each of `paths` that cannot be read, or is too long.
 */
export function readFiles(paths: readonly string[]): readonly InputFile[] {
  const files: InputFile[] = [];
  const errors: KvorumError[] = [];
  const seen = new Set<string>();
  const visit = (name: string, isFound: boolean): void => {
    try {
      const stat = statSync(name);
      if (isFound && !stat.isDirectory() && !(stat.isFile() && READ.test(name))) return;
      // Inode numbers may be too large for a JavaScript number, especially on Windows.
      const number = Number.isSafeInteger(stat.ino) ? stat.ino : statSync(name, { bigint: true }).ino;
      const identity = number === 0 ? name : `${stat.dev}:${number}`;
      if (seen.has(identity)) return;
      seen.add(identity);
      if (!stat.isDirectory()) {
        files.push({ name, isFound, content: readBytes(name, name, stat.isFile() ? stat.size : 0) });
        return;
      }
      for (const entry of readdirSync(name).sort()) {
        if (!entry.startsWith('.') && entry !== 'node_modules') visit(join(name, entry), true);
      }
    } catch (e) {
      const { code } = e as NodeJS.ErrnoException;
      const message = KvorumError.isKvorumError(e) ? e._summary : `${name} cannot be read: ${code}`;
      if (!isFound) errors.push(new KvorumError(EXISTING.unreadable, undefined, { message }));
      else if (code !== 'ENOENT' || READ.test(name)) files.push({ name, content: '', failure: message });
    }
  };
  for (const path of paths) visit(path, false);
  if (errors.length > 0) raise(joinErrors(errors));
  return files;
}
