// Records a release in test/released/COMMIT, as docs/contributing/compatibility.md describes:
//   node scripts/add-release.mjs COMMIT [BUILT_CHECKOUT]
// Builds the commit in a temporary folder, unless a built checkout of it is given. Removes the programs that other releases
// have from their user docs.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { statSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

const root = resolve(import.meta.dirname, '..');
const require = createRequire(import.meta.url);
require('./run-typescript.cjs');
const { listAddresses } = require('../test/released/addresses.ts');
const { releasedPath } = require('../test/released/releases.ts');

/** The files of a project that its program may import or read. */
const SOURCES = ['*.ts', '{audit-policy.yaml,files/**,manifests/**,scripts/**}'];

const run = (cwd, command, ...args) => execFileSync(command, args, { cwd, stdio: ['ignore', 'inherit', 'inherit'] });
const [given, built] = process.argv.slice(2);
if (given === undefined) {
  console.error('usage: node scripts/add-release.mjs COMMIT [BUILT_CHECKOUT]');
  process.exit(2);
}
const commit = execFileSync('git', ['rev-parse', '--verify', `${given}^{commit}`], { cwd: root, encoding: 'utf8' });
const release = commit.slice(0, 7);
const scratch = mkdtempSync(join(tmpdir(), 'kvorum-release-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));
const released = built === undefined ? buildRelease() : resolve(built);
const command = join(released, 'build/cli/main.js');

// The programs find the release and its dependencies in the folders above them.
const record = join(scratch, 'project/record');
mkdirSync(join(scratch, 'project/node_modules'), { recursive: true });
symlinkSync(released, join(scratch, 'project/node_modules/kvorum'));
symlinkSync(join(released, 'node_modules'), join(scratch, 'node_modules'));

copyPages();
for (const name of readdirSync(join(released, 'examples')))
  copyProject(join(released, 'examples', name), `examples/${name}`);
copyInitPrograms();
copyImportPrograms();
cpSync(join(released, 'test/released/options'), join(record, 'programs/own'), { recursive: true });
run(root, process.execPath, 'scripts/run-with-locks.cjs', 'adopt', record, command);
recordAddresses();
run(root, process.execPath, 'scripts/record-stored.cjs', released, join(record, 'stored'));

const obsolete = [release, '*/{programs,locks}/!(own)', '*/upgrades', '*/plans.json'];
for (const path of globSync(obsolete, { cwd: releasedPath() }))
  rmSync(releasedPath(path), { recursive: true, force: true });
cpSync(record, releasedPath(release), { recursive: true });

function buildRelease() {
  const archive = join(scratch, 'release.tar');
  const folder = join(scratch, 'kvorum');
  mkdirSync(folder);
  run(root, 'git', 'archive', '--output', archive, release);
  run(folder, 'tar', '--extract', '--file', archive);
  run(folder, 'npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund');
  run(folder, 'npm', 'run', 'build', '--silent');
  return folder;
}

/** Copies each TypeScript block that imports something. The Russian pages have the same programs. */
function copyPages() {
  const exclude = ['docs/{api,contributing,ru}/**'];
  for (const page of globSync(['README.md', 'docs/**/*.md'], { cwd: released, exclude })) {
    const blocks = readFileSync(join(released, page), 'utf8').matchAll(/^```ts\n(.*?)^```$/gms);
    [...blocks].forEach(([, text], i) => {
      if (!/^import /m.test(text)) return;
      const path = join(record, 'programs', page.replace(/\.md$/, `-${i + 1}.ts`));
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, text);
    });
  }
}

function copyProject(folder, name) {
  for (const file of globSync(SOURCES, { cwd: folder, exclude: ['*.test.ts'] })) {
    if (statSync(join(folder, file)).isFile()) cpSync(join(folder, file), join(record, 'programs', name, file));
  }
}

/** Runs `kvorum init` for each distribution and infrastructure that it offers together, and for Flatcar. */
function copyInitPrograms() {
  const help = execFileSync(process.execPath, [command, 'init', '--help'], { encoding: 'utf8' });
  const choices = (option) => new RegExp(`--${option} .*: (.*)`).exec(help)[1].split(', ');
  const pairs = choices('distribution').flatMap((first) => choices('infrastructure').map((second) => [first, second]));
  for (const choice of [...pairs, ['kubeadm', 'libvirt', 'flatcar']]) {
    const name = `init/${choice.join('-')}`;
    const options = choice.flatMap((value, i) => [['--distribution', '--infrastructure', '--os'][i], value]);
    const { status, stderr } = spawnSync(process.execPath, [command, 'init', join(scratch, name), '--yes', ...options]);
    if (status === 0) copyProject(join(scratch, name), name);
    else console.error(`${name} is not recorded: ${stderr}`);
  }
}

/** Runs `kvorum import` for each sample of an existing cluster, and keeps the lock that it writes. */
function copyImportPrograms() {
  const samples = join(released, 'test/existing/teams');
  const masters = [0, 1, 2].flatMap((i) => ['--master', `master-${i}=10.0.0.1${i}`]);
  for (const sample of readdirSync(samples)) {
    const name = `import/${sample}`;
    execFileSync(process.execPath, [command, 'import', join(samples, sample), '--into', name, ...masters], {
      cwd: scratch,
    });
    copyProject(join(scratch, name), name);
    cpSync(join(scratch, name, 'kvorum.lock.json'), join(record, 'locks', name, 'app-1.lock.json'));
  }
}

function recordAddresses() {
  const results = join(record, 'results.json');
  const addresses = Object.entries(JSON.parse(readFileSync(results, 'utf8')))
    .map(([program, { stacks }]) => [program, listAddresses(stacks)])
    .filter(([, list]) => list.length > 0);
  writeFileSync(join(record, 'addresses.json'), `${JSON.stringify(Object.fromEntries(addresses), undefined, 2)}\n`);
  rmSync(results);
}
