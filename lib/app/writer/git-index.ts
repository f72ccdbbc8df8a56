import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

import { readOptionalFile } from '../../core/ignore-rules';
import { realPath } from './real-path';

/**
 * The files below a folder that git tracks, relative to it and with forward slashes. Empty outside a worktree.
 *
 * It reads the index, because the library starts no process.
 */
export function trackedFiles(folder: string): ReadonlySet<string> {
  const real = realPath(folder);
  let root = real;
  for (; !existsSync(join(root, '.git')); root = dirname(root)) if (root === dirname(root)) return new Set();
  const prefix = root === real ? '' : `${relative(root, real).split(sep).join('/')}/`;
  const paths = readIndex(gitFolder(join(root, '.git'))).filter((path) => path.startsWith(prefix));
  return new Set(paths.map((path) => path.slice(prefix.length)));
}

/** In a linked worktree or a submodule, `.git` is a file that names the folder. */
function gitFolder(git: string): string {
  const [, linked] = /^gitdir: (.*)/.exec(readOptionalFile(git) ?? '') ?? [];
  return linked === undefined ? git : resolve(dirname(git), linked.trimEnd());
}

function readIndex(git: string): readonly string[] {
  const common = resolve(git, readOptionalFile(join(git, 'commondir'))?.trim() ?? '.');
  const isSha256 = /\bobjectformat *= *sha256/i.test(readOptionalFile(join(common, 'config')) ?? '');
  try {
    return pathsInIndex(readFileSync(join(git, 'index')), isSha256 ? 32 : 20);
  } catch {
    // A new repository has no index, and git cannot add to one that is damaged.
    return [];
  }
}

const HEADER_BYTES = 12;
const STAT_BYTES = 40;
const HAS_MORE_FLAGS = 0x4000;

/** Reads the versions 2 to 4 of the format that gitformat-index(5) describes. */
function pathsInIndex(index: Buffer, hashBytes: number): readonly string[] {
  const isCompressed = index.readUInt32BE(4) === 4;
  const paths: string[] = [];
  let path: Buffer = Buffer.alloc(0);
  let start = HEADER_BYTES;
  for (let left = index.readUInt32BE(8); left > 0; left--) {
    const flags = start + STAT_BYTES + hashBytes;
    let at = flags + (index.readUInt16BE(flags) & HAS_MORE_FLAGS ? 4 : 2);
    // Version 4 stores how many bytes to drop from the end of the previous path, in groups of 7 bits.
    let dropped = isCompressed ? -1 : path.length;
    for (let hasMore = isCompressed; hasMore; at++) {
      dropped = (dropped + 1) * 128 + (index.readUInt8(at) & 127);
      hasMore = index.readUInt8(at) > 127;
    }
    const end = index.indexOf(0, at);
    if (end < 0) break;
    path = Buffer.concat([path.subarray(0, path.length - dropped), index.subarray(at, end)]);
    paths.push(path.toString());
    start = isCompressed ? end + 1 : start + 8 * Math.ceil((end + 1 - start) / 8);
  }
  return paths;
}
