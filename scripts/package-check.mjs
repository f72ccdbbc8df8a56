// Checks the package as its users get it: publint and are-the-types-wrong read the packed archive.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { root } from './digest.mjs';

const failures = [];
const run = (command, args) => {
  const { status } = spawnSync(command, args, { cwd: root, stdio: 'inherit' });
  if (status !== 0) failures.push([command, ...args].join(' '));
};
const archive = execFileSync(process.execPath, [join(root, 'scripts/pack.mjs')], { encoding: 'utf8' }).trim();
run(join(root, 'node_modules/.bin/publint'), [archive, '--strict']);
run(join(root, 'node_modules/.bin/attw'), [archive]);
const lock = readFileSync(join(root, 'package-lock.json'), 'utf8');
if (/"resolved"\s*:\s*"http/.test(lock)) failures.push('package-lock.json names download addresses');
for (const failure of failures) console.error(`failed: ${failure}`);
process.exitCode = failures.length === 0 ? 0 : 1;
