/** conda-forge's Kubernetes binaries need the dynamic loader, although they use no libraries, also in a chroot or an image. */
import { cpSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';

/** The path of the loader that an ELF file names in its first page; undefined for a static binary. */
export function loaderOf(binary: string): string | undefined {
  return /\/lib(?:64)?\/ld-linux[\w.-]+/.exec(readFileSync(binary).toString('latin1', 0, 4096))?.[0];
}

/** Copies a binary to `path` in another root folder, and with it this machine's loader if the binary needs one. */
export function copyWithLoader(binary: string, root: string, path: string): void {
  cpSync(realpathSync(binary), join(root, path));
  const loader = loaderOf(binary);
  if (loader !== undefined) cpSync(realpathSync(loader), join(root, loader));
}
