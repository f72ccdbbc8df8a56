// Runs the programs in FOLDER/programs, each in a git repository of its own, and describes the runs in FOLDER/results.json:
//   node scripts/run-with-locks.cjs adopt FOLDER COMMAND.js
//     writes the missing locks to FOLDER/locks, with the command of the release that the programs import
//   node scripts/run-with-locks.cjs update FOLDER...
//     commits the locks from FOLDER/locks, and runs this checkout's `plan` and `accept`. One process for all folders
//     compiles the library only once
const { execFileSync } = require('node:child_process');
const { cpSync, existsSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } = require('node:fs');
const { basename, dirname, join, resolve } = require('node:path');

const { enterNewFolder, listPrograms, runProgram } = require('./load-program.cjs');

const [mode, ...given] = process.argv.slice(2);
const paths = given.map((path) => resolve(path));

/** Makes the working folder a repository with one commit, so that kvorum can compute the program's digest. */
function commit(files) {
  mkdirSync('node_modules');
  writeFileSync('.gitignore', '*\n');
  const git = (...args) => execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args]);
  git('init', '--quiet', '--template=');
  git('add', '--force', '--', ...files.map((file) => basename(file)));
  git('-c', 'maintenance.auto=false', 'commit', '--quiet', '--message', 'Add the cluster');
}

/** Runs a program in a new working folder. Returns its error, its stacks, and the apps that wrote a cluster. */
function synth({ main, sources }, locks) {
  enterNewFolder();
  const lockFiles = existsSync(locks) ? readdirSync(locks).map((name) => join(locks, name)) : [];
  const files = [...sources, ...lockFiles];
  for (const file of files) cpSync(file, basename(file), { recursive: true });
  if (mode === 'adopt' || lockFiles.length > 0) commit(files);

  const created = [];
  const error = runProgram(main, (ClusterApp, props) => {
    const name = `app-${created.length + 1}`;
    // An app without an outdir does not record its synth, which `accept` needs for the digest of the program.
    const app = ClusterApp.forTesting({ outdir: `${name}/dist`, ...props, lock: `${name}.lock.json` });
    created.push({ lock: `${name}.lock.json`, output: app.kvorumOutdir });
    return app;
  });
  const apps = created
    .map((app) => ({ ...app, shapes: globSync(`${app.output}/**/shape.json`).map(readText) }))
    .filter(({ shapes }) => shapes.length > 0);
  const stacks = globSync('**/cdk.tf.json').map((path) => [basename(dirname(path)), JSON.parse(readText(path))]);
  return { error, stacks: Object.fromEntries(stacks), apps };
}

const readText = (path) => readFileSync(path, 'utf8');

function adopt(program, locks) {
  const result = synth(program, locks);
  for (const { lock, output } of result.apps.filter((app) => !existsSync(app.lock))) {
    execFileSync(process.execPath, [paths[1], 'accept', '--adopt', '--lock', lock, '--output', output]);
    cpSync(lock, join(locks, lock));
  }
  return result;
}

function update(program, locks) {
  const result = synth(program, locks);
  // Earlier releases had no lock for single constructs.
  const isOfConstructs = ({ shapes }) => shapes.every((shape) => shape.includes('"scopes":'));
  if (!existsSync(locks)) return { ...result, apps: result.apps.filter((app) => !isOfConstructs(app)), updates: [] };
  const digest = require('../lib/tools/project/program-digest.ts').digestOfProgram();
  const updates = result.apps.map(({ lock, output }) => {
    const options = ['--lock', lock, '--output', output];
    const [json, plan] = [['plan', '--json'], ['plan']].map((args) => kvorum(...args, ...options));
    // The tests say which runbooks an update may need.
    const byHand = ['--by-hand', 'there is no cluster', '--only', 'reconfigure-control-plane'];
    const accept = kvorum('accept', ...(plan.code === 3 ? byHand : []), ...options);
    return { lock, json, plan, accept, accepted: readText(lock) };
  });
  return { ...result, digest, updates };
}

/** Runs the command in this process, which saves a start for each of several hundred calls. */
function kvorum(...args) {
  const result = { out: '', err: '' };
  const sink = (name) => ({ write: (text) => (result[name] += text) });
  const code = require('../lib/cli/run.ts').run(args, sink('out'), sink('err'));
  return { code, ...result };
}

for (const folder of mode === 'adopt' ? paths.slice(0, 1) : paths) {
  const results = listPrograms(join(folder, 'programs')).map((program) => [
    program.name,
    (mode === 'adopt' ? adopt : update)(program, join(folder, 'locks', program.name)),
  ]);
  writeFileSync(join(folder, 'results.json'), JSON.stringify(Object.fromEntries(results)));
}
