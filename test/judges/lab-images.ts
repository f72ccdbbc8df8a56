/**
 * Container images for binaries that need the dynamic loader, as conda-forge's Kubernetes binaries do. The images that
 * lab.py makes contain only the binary, which then fails with "no such file or directory".
 */
import { createHash } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { newFolder, removeFolder } from '../support/folders';
import { copyWithLoader, loaderOf } from './dynamic-loader';
import { must } from './run';

/**
 * Writes a Docker archive with a binary and its loader, unless the binary is static or the archive is up to date.
 * lab.py keeps an archive that is newer than its binary and has the image's name in a `.ref` file next to it.
 */
export async function writeImageWithLoader(binary: string, image: string, archive: string): Promise<void> {
  if (existsSync(`${archive}.ref`) && statSync(archive).mtimeMs > statSync(binary).mtimeMs) return;
  if (loaderOf(binary) === undefined) return;
  const folder = newFolder();
  try {
    const root = join(folder, 'root');
    copyWithLoader(binary, root, join('usr/local/bin', basename(binary)));
    for (const name of ['etc', 'tmp']) mkdirSync(join(root, name));
    chmodSync(join(root, 'tmp'), 0o1777);
    writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0:root:/root:/sbin/nologin\n');
    await must('tar', ['-cf', 'layer.tar', '-C', root, '.'], { cwd: folder });

    const digest = createHash('sha256')
      .update(readFileSync(join(folder, 'layer.tar')))
      .digest('hex');
    const config = {
      architecture: process.arch === 'x64' ? 'amd64' : process.arch,
      os: 'linux',
      config: { Env: ['PATH=/usr/local/bin'] },
      rootfs: { type: 'layers', diff_ids: [`sha256:${digest}`] },
    };
    const manifest = [{ Config: 'config.json', RepoTags: [image], Layers: ['layer.tar'] }];
    writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
    writeFileSync(join(folder, 'manifest.json'), JSON.stringify(manifest));
    await must('tar', ['-cf', archive, 'config.json', 'manifest.json', 'layer.tar'], { cwd: folder });
    writeFileSync(`${archive}.ref`, image);
  } finally {
    removeFolder(folder);
  }
}
