// Compiles the library into build/, unless it is there already: several checks need it, and each asks for it.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { digestOf, root } from './digest.mjs';

const STEPS = [
  ['node_modules/typescript/bin/tsc', '-p', 'tsconfig.build.json'],
  ['scripts/prune-declarations.mjs'],
  ['scripts/bundle.mjs'],
];
const SCRIPTS = ['scripts/build.mjs', 'scripts/prune-declarations.mjs', 'scripts/bundle.mjs'];
const INPUTS = ['lib', ...SCRIPTS, 'tsconfig.json', 'tsconfig.build.json', 'package.json', 'package-lock.json'];
// What npm ci takes away with the compiler.
const record = join(root, 'node_modules/.cache/kvorum-build');

const state = () => `${digestOf(INPUTS)} ${digestOf(['build'])}\n`;
if (!existsSync(record) || readFileSync(record, 'utf8') !== state()) {
  rmSync(join(root, 'build'), { recursive: true, force: true });
  for (const args of STEPS) {
    const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
    if (status !== 0) process.exit(status ?? 1);
  }
  mkdirSync(dirname(record), { recursive: true });
  // A copy of the checkout made of hard links would share the file, and each build would make the other one stale.
  rmSync(record, { force: true });
  writeFileSync(record, state());
}
