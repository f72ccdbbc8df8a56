/** Layers of container images, made of this machine's files. */
import { chmodSync, cpSync, mkdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { copyWithLoader } from '../judges/kubernetes/dynamic-loader';
import { must, run } from '../judges/run';
import { cached, sha256 } from './cache';
import { link, write } from './files';

/** An uncompressed tar archive. */
export interface Layer {
  readonly archive: string;
  readonly hash: string;
  readonly size: number;
}

/** What a layer contains, by the paths in the image. */
export interface Contents {
  /** Binaries and plugins of this machine. Their libraries are added. */
  readonly binaries?: Readonly<Record<string, string>>;
  /** Scripts of the lab. */
  readonly files?: Readonly<Record<string, string>>;
  /** The contents of more files. */
  readonly texts?: Readonly<Record<string, string>>;
  readonly links?: Readonly<Record<string, string>>;
}

export async function buildLayer({ binaries = {}, files = {}, texts = {}, links = {} }: Contents): Promise<Layer> {
  const versions = Object.entries(binaries).map(([path, file]) => [path, realpathSync(file), statSync(file).mtimeMs]);
  const contents = Object.entries(files).map(([path, file]) => [path, readFileSync(file, 'utf8')] as const);
  contents.push(...Object.entries(texts));
  const libraries = await findLibraries(Object.values(binaries));
  const entry = await cached('layer', [versions, contents, links, ...libraries.keys()], async (folder) => {
    const root = join(folder, 'root');
    mkdirSync(join(root, 'tmp'), { recursive: true });
    chmodSync(join(root, 'tmp'), 0o1777);
    for (const [path, file] of Object.entries(binaries)) copyWithLoader(file, root, path);
    for (const [path, file] of libraries) cpSync(realpathSync(file), join(root, path));
    for (const [path, content] of contents) write(join(root, path), content, 0o755);
    for (const [path, target] of Object.entries(links)) link(join(root, path), target);
    await must('tar', ['--create', '--file=layer.tar', '--remove-files', '--transform=s|^root|.|S', 'root'], {
      cwd: folder,
    });
    write(join(folder, 'hash'), sha256(readFileSync(join(folder, 'layer.tar'))));
  });
  const archive = join(entry, 'layer.tar');
  return { archive, hash: readFileSync(join(entry, 'hash'), 'utf8'), size: statSync(archive).size };
}

/** The libraries of this machine, by their paths in an image. That has no ld.so.cache, so only the system's folders are searched. */
async function findLibraries(binaries: readonly string[]): Promise<ReadonlyMap<string, string>> {
  // ldd fails for static binaries.
  const { stdout } = await run('ldd', binaries);
  const files = stdout.match(/\/\S+(?= \(0x)/g) ?? [];
  return new Map(files.map((file) => [file.replace(/^\/(?:opt|usr\/local)\/.*\//, '/usr/lib/'), file]));
}
