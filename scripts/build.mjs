// Brings build/ up to date. With --no-declarations it builds only the JavaScript, which is all that a synth and most tests need.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { digestOf, root } from './digest.mjs';

const SCRIPTS = ['scripts/build.mjs', 'scripts/declarations.mjs', 'scripts/bundle.mjs'];
const INPUTS = ['lib', ...SCRIPTS, 'tsconfig.json', 'tsconfig.build.json', 'package.json', 'package-lock.json'];
const inputs = digestOf(INPUTS);

/**
 * Runs a step, unless its inputs and its files in build/ are unchanged since it last ran.
 *
 * @type {(name: string, isOutput: (file: string) => boolean, step: () => Promise<unknown>) => Promise<void>}
 */
async function update(name, isOutput, step) {
  // `npm ci` removes the record together with the compiler.
  const record = join(root, `node_modules/.cache/kvorum-${name}`);
  const state = () => `${inputs} ${digestOf(['build'], isOutput)}\n`;
  if (existsSync(record) && readFileSync(record, 'utf8') === state()) return;
  await step();
  mkdirSync(dirname(record), { recursive: true });
  // A copy of the checkout made of hard links would share the file, and each build would make the other one stale.
  rmSync(record, { force: true });
  writeFileSync(record, state());
}

/** @type {(file: string) => boolean} */
const isDeclaration = (file) => file.endsWith('.d.ts') || file.endsWith('.d.ts.map');

await update(
  'bundle',
  (file) => !isDeclaration(file),
  () => {
    // The declarations go too, so that stale ones never exist.
    rmSync(join(root, 'build'), { recursive: true, force: true });
    return import('./bundle.mjs');
  },
);

// npm also runs `prepare` to pack the checkout, and to install it into a project from git or a folder. Those need declarations.
const isOwnInstall = process.env.npm_command === 'ci' && process.env.npm_config_local_prefix === root;
if (!isOwnInstall && !process.argv.includes('--no-declarations')) {
  await update('declarations', isDeclaration, () => import('./declarations.mjs'));
}
