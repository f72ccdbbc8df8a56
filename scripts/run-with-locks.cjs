// Runs each program that has a cluster in a git repository of its own, with a lock for each of its apps:
//   node scripts/run-with-locks.cjs adopt PROGRAMS LOCKS COMMAND.js
//     writes the locks to LOCKS, with the command of the release that contains PROGRAMS
//   node scripts/run-with-locks.cjs update FOLDER...
//     commits the locks from FOLDER/locks, and records this checkout's synth, `plan` and `accept` of FOLDER/programs in
//     FOLDER/updates.json. One process for all releases compiles the library only once
const { execFileSync } = require('node:child_process');
const { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } = require('node:fs');
const { basename, join, resolve } = require('node:path');

const { enterNewFolder, listPrograms, listSources, runProgram } = require('./load-program.cjs');

const [mode, ...given] = process.argv.slice(2);
const paths = given.map((path) => resolve(path));
let [programs, locks, target] = paths;
const locksOf = (program) => join(locks, program.replace(/(?:\/main)?\.ts$/, ''));

/** Makes the working folder a repository with the sources of a program and its locks, in one commit. */
function checkOut(program) {
  enterNewFolder();
  const lockFiles = mode === 'update' ? readdirSync(locksOf(program)).map((name) => join(locksOf(program), name)) : [];
  const files = [...listSources(programs, program), ...lockFiles];
  for (const file of files) cpSync(file, basename(file));
  mkdirSync('node_modules');
  writeFileSync('.gitignore', '*\n');
  const git = (...args) => execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args]);
  git('init', '--quiet', '--template=');
  git('add', '--force', '--', ...files.map((file) => basename(file)));
  git('-c', 'maintenance.auto=false', 'commit', '--quiet', '--message', 'Add the cluster');
}

/** Runs a program. Returns its outcome, and the lock and output folder of each app that wrote a cluster. */
function synth(program) {
  const apps = [];
  const outcome = runProgram(join(programs, program), (ClusterApp, props) => {
    const name = `app-${apps.length + 1}`;
    // An app without an outdir does not record its synth, which `accept` needs for the digest of the program.
    const app = ClusterApp.forTesting({ outdir: `${name}/dist`, ...props, lock: `${name}.lock.json` });
    apps.push({ lock: `${name}.lock.json`, output: app.kvorumOutdir });
    return app;
  });
  const hasCluster = ({ output }) =>
    existsSync(output) && readdirSync(output, { recursive: true }).some((path) => basename(path) === 'shape.json');
  return { outcome, apps: apps.filter(hasCluster) };
}

function adopt(program) {
  checkOut(program);
  for (const { lock, output } of synth(program).apps) {
    execFileSync(process.execPath, [target, 'accept', '--adopt', '--lock', lock, '--output', output]);
    cpSync(lock, join(locksOf(program), lock));
  }
}

function update(program) {
  checkOut(program);
  const { outcome, apps } = synth(program);
  const results = apps.map(({ lock, output }) => {
    const options = ['--lock', lock, '--output', output];
    const [json, plan, accept] = [['plan', '--json'], ['plan'], ['accept']].map((args) => kvorum(...args, ...options));
    return { lock, json, plan, accept, accepted: readFileSync(lock, 'utf8') };
  });
  const hasOtherInput = require('../lib/tools/project/program-digest.ts').digestOfProgram() === undefined;
  return { outcome, hasOtherInput, apps: results };
}

/** Runs the command in this process, which saves a start for each of several hundred calls. */
function kvorum(...args) {
  const result = { out: '', err: '' };
  const sink = (name) => ({ write: (text) => (result[name] += text) });
  const code = require('../lib/cli/run.ts').run(args, sink('out'), sink('err'));
  return { code, ...result };
}

if (mode === 'adopt') {
  const mayHaveCluster = (program) =>
    listSources(programs, program).some((file) => readFileSync(file, 'utf8').includes('MultiMasterCluster'));
  listPrograms(programs).filter(mayHaveCluster).forEach(adopt);
} else {
  for (const folder of paths) {
    [programs, locks, target] = ['programs', 'locks', 'updates.json'].map((name) => join(folder, name));
    const withLocks = listPrograms(programs).filter((program) => existsSync(locksOf(program)));
    writeFileSync(target, JSON.stringify(Object.fromEntries(withLocks.map((program) => [program, update(program)]))));
  }
}
