/** File operations that create the folders they need. */
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** Writes a file. If the path is a link, it replaces the link: on a host's disk, its target would be one of this machine. */
export function write(path: string, content: string | Buffer, mode = 0o644): void {
  prepare(path);
  writeFileSync(path, content, { mode });
}

/** Creates or replaces a symbolic link. */
export function link(path: string, target: string): void {
  prepare(path);
  symlinkSync(target, path);
}

function prepare(path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  rmSync(path, { force: true });
}
