import { existsSync, lstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { completePackageFolder, packageManifest } from '../package-manifest';

const BLOCK = 512;

/** What running an example leaves in a checkout. It can contain secrets, and the archive gets committed. */
const EXAMPLE_OUTPUT = ['dist', 'kvorum.out', 'cdktf.out', 'preview', 'secrets'].map((name) => `examples/*/${name}`);

let ownArchive: Buffer | undefined;

/** This copy of the library, packed. A process packs it at most once. */
export function packSelf(): Buffer {
  return (ownArchive ??= packFolder(completePackageFolder(), packageManifest().files));
}

/**
 * Packs a package in the format of `npm pack`: a gzipped ustar archive with all files below `package/`. It does not call
 * npm, which may be missing, and whose version 10 would try to build an installed copy again.
 *
 * @param files The `files` of its package.json: paths to include, and patterns to exclude that begin with `!`.
 */
export function packFolder(folder: string, files: readonly string[]): Buffer {
  const entries = listFiles(folder, files).flatMap((path) => {
    const content = readFileSync(join(folder, path));
    const isExecutable = (statSync(join(folder, path)).mode & 0o100) !== 0;
    const header = buildHeader(`package/${path}`, content.length, isExecutable ? 0o755 : 0o644);
    return [header, content, Buffer.alloc(-content.length & (BLOCK - 1))];
  });
  return gzipSync(Buffer.concat([...entries, Buffer.alloc(2 * BLOCK)]));
}

function listFiles(folder: string, files: readonly string[]): readonly string[] {
  const negated = files.filter((entry) => entry.startsWith('!')).map((entry) => entry.slice(1));
  const excluded = [...negated, ...EXAMPLE_OUTPUT, '**/node_modules', '**/.*'].map(globToRegExp);
  const walk = (path: string): readonly string[] => {
    if (excluded.some((pattern) => pattern.test(path))) return [];
    const stats = lstatSync(join(folder, path));
    if (stats.isDirectory()) return readdirSync(join(folder, path)).flatMap((name) => walk(`${path}/${name}`));
    return stats.isFile() ? [path] : [];
  };
  const included = files.filter((entry) => !entry.startsWith('!') && existsSync(join(folder, entry)));
  return ['package.json', ...included].flatMap(walk).sort();
}

function globToRegExp(glob: string): RegExp {
  const parts = glob.split('**/').map((part) => part.replaceAll('.', '\\.').replaceAll('*', '[^/]*'));
  return new RegExp(`^${parts.join('(?:[^/]+/)*')}$`);
}

function buildHeader(path: string, size: number, mode: number): Buffer {
  const header = Buffer.alloc(BLOCK);
  // The name field holds 100 bytes. Leading folders go into a separate field.
  const cut = path.length > 100 ? path.indexOf('/', path.length - 101) : -1;
  header.write(path.slice(cut + 1), 0);
  header.write(path.slice(0, Math.max(cut, 0)), 345);
  const octal = (value: number, at: number, digits: number): number =>
    header.write(value.toString(8).padStart(digits, '0'), at);
  octal(mode, 100, 7);
  octal(0, 108, 7);
  octal(0, 116, 7);
  octal(size, 124, 11);
  octal(0, 136, 11);
  header.write('0', 156);
  header.write('ustar\0' + '00', 257);
  // The checksum is computed with its own field filled with spaces.
  header.fill(' ', 148, 156);
  octal(
    header.reduce((sum, byte) => sum + byte, 0),
    148,
    6,
  );
  header[154] = 0;
  return header;
}
