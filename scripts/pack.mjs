// Builds and packs the package, unless the cached archive is up to date, and prints the path of the archive.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import './build.mjs';
import { digestOf, root } from './digest.mjs';

const { name, version, files } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const cache = join(root, 'node_modules/.cache/kvorum-pack');
const filename = `${name}-${version}.tgz`;
const archive = join(cache, filename);
const record = join(cache, 'digest');

const digest = digestOf(['package.json', ...files.filter((entry) => !entry.startsWith('!'))]);
if (digest === '') throw new Error('a path in "files" of package.json does not exist');
if (!existsSync(archive) || !existsSync(record) || readFileSync(record, 'utf8') !== digest) {
  mkdirSync(cache, { recursive: true });
  // Checks run in parallel, and must never read half an archive.
  const staging = mkdtempSync(join(cache, 'new-'));
  try {
    const args = ['pack', '--loglevel=error', '--ignore-scripts', '--pack-destination', staging];
    const { status } = spawnSync('npm', args, { cwd: root, stdio: ['ignore', 'ignore', 'inherit'] });
    if (status !== 0) throw new Error('npm pack failed');
    writeFileSync(join(staging, 'digest'), digest);
    renameSync(join(staging, filename), archive);
    renameSync(join(staging, 'digest'), record);
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}
console.log(archive);
