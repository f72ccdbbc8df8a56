import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';

import { joinErrors, KvorumError, raise } from '../core/errors/error';
import { MAX_INPUT_BYTES, readBytes } from '../core/read-bytes';
import { showPath } from '../core/secrets/misplaced-secret';
import { EXISTING } from './codes';

/** Why a file is listed, but its content is not used. */
export type SkipReason = 'template' | 'excluded' | 'large';

/** A file, the standard input, or a file inside a Secret or ConfigMap. */
export interface InputFile {
  /** Its name in messages. */
  readonly name: string;
  readonly content: Uint8Array | string;
  /** Whether it was found in a folder, which may also contain files of other tools. */
  readonly isFound?: boolean;
  /** Why a file in a folder cannot be read. It is reported together with the problems of the other files. */
  readonly failure?: ReadFailure;
  readonly skipped?: SkipReason;
  /** Set if its objects are partial: how to get the patched objects. */
  readonly patchAdvice?: string;
  /** The namespaces into which Kustomize puts its objects. Undefined in the set stands for their own. */
  readonly namespaces?: ReadonlySet<string | undefined> | undefined;
  /** Whether it is an object of the running cluster. */
  readonly isLive?: boolean;
}

interface ReadFailure {
  readonly message: string;
  readonly fix?: string;
}

/** A file or folder on the way. */
export interface FolderEntry {
  readonly name: string;
  readonly isFolder: boolean;
  /** Whether it is a file that would be read, or a folder. */
  readonly isWanted: boolean;
}

const READ = /\.(?:ya?ml|json|bu|fcc|ign|cfg|conf)$/i;
const SAMPLE_BYTES = 1024 * 1024;

/**
 * Reads files, and the configuration files in folders, in the order of their names. Hidden entries and node_modules are
 * skipped, and a file that several paths or links lead to is read once.
 *
 * @param skipReason Selects entries that are only listed. A folder comes before its entries.
 * @throws KV9001 for each of `paths` that cannot be read, or is too long.
 */
export function readFiles(
  paths: readonly string[],
  skipReason: (entry: FolderEntry) => SkipReason | undefined = () => undefined,
): readonly InputFile[] {
  const files: InputFile[] = [];
  const errors: KvorumError[] = [];
  const seen = new Set<string>();
  // The path is kept as bytes, because a name in a folder may not be UTF-8.
  const visit = (path: Buffer, name: string, isFound: boolean): void => {
    try {
      const stat = statSync(path);
      const isFolder = stat.isDirectory();
      const isWanted = !isFound || isFolder || (stat.isFile() && READ.test(name));
      const skipped = skipReason({ name, isFolder, isWanted });
      if (skipped === undefined && !isWanted) return;
      // Inode numbers may be too large for a JavaScript number, especially on Windows.
      const number = Number.isSafeInteger(stat.ino) ? stat.ino : statSync(path, { bigint: true }).ino;
      const identity = number === 0 ? name : `${stat.dev}:${number}`;
      if (seen.has(identity)) return;
      if (skipped !== 'excluded') seen.add(identity);
      if (skipped !== undefined) {
        files.push({ name, content: '', skipped });
      } else if (isFolder) {
        for (const entry of entriesOf(path))
          visit(Buffer.concat([path, Buffer.from(sep), entry]), join(name, entry.toString()), true);
      } else if (isFound && stat.size > MAX_INPUT_BYTES && !startsLikeManifest(path)) {
        files.push({ name, content: '', skipped: 'large' });
      } else {
        files.push({ name, isFound, content: readBytes(path, name, stat.isFile() ? stat.size : 0) });
      }
    } catch (e) {
      const { code } = e as NodeJS.ErrnoException;
      const failure = KvorumError.isKvorumError(e)
        ? { message: e._summary, fix: EXISTING.tooLarge.fix }
        : { message: `${isFound ? name : showPath(name)} cannot be read: ${code}` };
      if (!isFound) errors.push(new KvorumError(EXISTING.unreadable, undefined, failure));
      else if (code !== 'ENOENT' || READ.test(name)) {
        const skipped = skipReason({ name, isFolder: false, isWanted: true });
        files.push({ name, content: '', ...(skipped === undefined ? { failure } : { skipped }) });
      }
    }
  };
  for (const path of paths) visit(Buffer.from(path), path, false);
  if (errors.length > 0) raise(joinErrors(errors));
  return files;
}

function entriesOf(folder: Buffer): readonly Buffer[] {
  return readdirSync(folder, 'buffer')
    .filter((entry) => !/^\.|^node_modules$/.test(entry.toString()))
    .sort((a, b) => a.compare(b));
}

function startsLikeManifest(path: Buffer): boolean {
  const sample = Buffer.alloc(SAMPLE_BYTES);
  const descriptor = openSync(path, 'r');
  try {
    readSync(descriptor, sample);
  } finally {
    closeSync(descriptor);
  }
  return /^apiVersion:|"apiVersion"\s*:\s*"/m.test(sample.toString());
}
