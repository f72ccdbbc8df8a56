// Records what the programs of a release write, so that later versions are held to it:
//   node scripts/add-release.mjs COMMIT [BUILT_CHECKOUT]
// Builds the commit in a temporary folder, unless a built checkout of it is given, and writes test/released/COMMIT: the release's
// programs (examples, pages, `kvorum init`, test/released/options), their output, the flags of their scripts, their locks, and other
// files that users store. Programs that were added to programs/own by hand stay, and are run too.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { exportedNames } from './exported-names.mjs';

const root = resolve(fileURLToPath(import.meta.url), '../..');
const require = createRequire(import.meta.url);
require('./run-typescript.cjs');
const { folderOf } = require('../test/released/releases.ts');
const { recordScripts } = require('../test/released/scripts.ts');
const { filesOf, listReleases, storeRelease, unpack } = require('../test/released/store.ts');
const { writtenOf } = require('../test/released/written.ts');
const { textsBelow } = require('../test/support/folders.ts');

const run = (cwd, command, ...args) => execFileSync(command, args, { cwd, stdio: ['ignore', 'inherit', 'inherit'] });
const [given, built] = process.argv.slice(2);
if (given === undefined) {
  console.error('usage: node scripts/add-release.mjs COMMIT [BUILT_CHECKOUT]');
  process.exit(2);
}
const commit = execFileSync('git', ['rev-parse', '--short=7', '--verify', `${given}^{commit}`], {
  cwd: root,
  encoding: 'utf8',
}).trim();
const scratch = mkdtempSync(join(tmpdir(), 'kvorum-release-'));
const folder = join(scratch, 'record');
try {
  const released = built === undefined ? buildRelease() : resolve(built);
  const command = join(released, 'build/cli/main.js');
  const hasLocks = ['lib/operations/changes', 'lib/changes'].some((path) => existsSync(join(released, path)));

  // Inside of the package, its programs import it by its name.
  const programs = join(released, 'programs');
  rmSync(programs, { recursive: true, force: true });
  takePrograms(released, programs);
  if (hasLocks) initPrograms(command, join(programs, 'init'));
  nameExports(released, join(programs, 'exports'));
  const options = join(released, 'test/released/options');
  if (existsSync(options)) cpSync(options, join(programs, 'own'), { recursive: true });
  if (listReleases().includes(commit)) unpack(filesOf(commit, 'programs/own'), join(programs, 'own'));

  const results = join(scratch, 'outcomes.json');
  run(root, process.execPath, 'scripts/run-programs.cjs', programs, results);
  const outcomes = JSON.parse(readFileSync(results, 'utf8'));
  cpSync(programs, join(folder, 'programs'), { recursive: true });
  for (const [program, outcome] of Object.entries(outcomes)) {
    unpack(Object.fromEntries(writtenOf(outcome)), join(folder, 'written', folderOf(program)));
  }
  write(join(folder, 'scripts/runs.json'), `${JSON.stringify(recordScripts(outcomes), undefined, 2)}\n`);
  run(root, process.execPath, 'scripts/record-stored.cjs', released, join(folder, 'stored'));
  if (hasLocks)
    run(root, process.execPath, 'scripts/run-with-locks.cjs', 'adopt', programs, join(folder, 'locks'), command);
  storeRelease(commit, textsBelow(folder));
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

function buildRelease() {
  const archive = join(scratch, 'release.tar');
  const released = join(scratch, 'kvorum');
  mkdirSync(released);
  run(root, 'git', 'archive', '--output', archive, commit);
  run(released, 'tar', '--extract', '--file', archive);
  run(released, 'npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund');
  run(released, 'npm', 'run', 'build', '--silent');
  return released;
}

/** The programs that `kvorum init` writes, for each distribution and infrastructure that it offers together. */
function initPrograms(command, to) {
  const help = execFileSync(process.execPath, [command, 'init', '--help'], { encoding: 'utf8' });
  const choices = (option) => new RegExp(`--${option} .*: (.*)`).exec(help)[1].split(', ');
  for (const distribution of choices('distribution')) {
    for (const infrastructure of choices('infrastructure')) {
      const name = `${distribution}-${infrastructure}`;
      const options = ['--yes', '--distribution', distribution, '--infrastructure', infrastructure];
      if (spawnSync(process.execPath, [command, 'init', join(scratch, name), ...options]).status !== 0) continue;
      for (const file of readdirSync(join(scratch, name)).filter((one) => /(?<!\.test)\.ts$/.test(one))) {
        cpSync(join(scratch, name, file), join(to, name, file));
      }
    }
  }
}

/** The examples of a release, and the programs of its pages: blocks of TypeScript that import something. */
function takePrograms(released, to) {
  const pages = readdirSync(join(released, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((page) => page.endsWith('.md') && !/^(?:api|ru)\//.test(page))
    .map((page) => `docs/${page}`);
  for (const page of ['README.md', ...pages]) {
    const blocks = readFileSync(join(released, page), 'utf8').matchAll(/^```ts\n(.*?)^```$/gms);
    [...blocks].forEach(([, text], i) => {
      if (/^import /m.test(text)) write(join(to, 'pages', `${basename(page, '.md')}-${i + 1}.ts`), text);
    });
  }
  const examples = readdirSync(join(released, 'examples'), { recursive: true, encoding: 'utf8' });
  for (const file of examples.filter((name) => /^[^/]+\/[^/]+(?<!\.test)\.ts$/.test(name))) {
    write(join(to, 'examples', file), readFileSync(join(released, 'examples', file), 'utf8'));
  }
}

/** For each subpath a program that takes everything that it exports, types too, and says what is missing. */
function nameExports(released, to) {
  const { exports } = JSON.parse(readFileSync(join(released, 'package.json'), 'utf8'));
  for (const [subpath, target] of Object.entries(exports).filter(([, { types }]) => types !== undefined)) {
    const name = subpath.replace('.', 'kvorum');
    const values = Object.keys(require(join(released, target.default))).sort();
    const lines = [
      `import * as exported from '${name}';`,
      `export type { ${exportedNames(join(released, target.types)).join(', ')} } from '${name}';`,
      '',
      `console.log(${JSON.stringify(values)}.filter((name) => !(name in exported)));`,
    ];
    write(join(to, `${basename(name)}.ts`), `${lines.join('\n')}\n`);
  }
}

function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
