// @ts-check
// The command line of .ci/deep.
const { execFileSync } = require('node:child_process');
const { randomInt } = require('node:crypto');
const { join } = require('node:path');

const { printTally, root, runCommand, runInOrder, runJest, secondsSince, sum } = require('./commands.cjs');
const { Records } = require('./records.cjs');
const { ON_DEMAND, PARTS } = require('./suites.cjs');

/** @typedef {import('./commands.cjs').Tally} Tally */
/** @typedef {import('./suites.cjs').Suite} Suite */

const records = new Records(root);
// The path is always the same, because labs are named after it: a run then finds saved disks, and what a killed run has left.
const checkout = join(/** @type {string} */ (process.env.KVORUM_JUDGES), 'deep-checkout');

/** @type {(...args: string[]) => string} */
const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim();

/** Checks out HEAD, and returns its commit. The packages stay while their lock is the same, and the build while its sources are. */
function checkOut() {
  const commit = git('rev-parse', 'HEAD');
  console.log(`Testing ${commit.slice(0, 8)}, without uncommitted changes, in ${checkout}`);
  git('init', '--quiet', checkout);
  git('-C', checkout, 'fetch', '--quiet', root, 'HEAD');
  git('-C', checkout, 'checkout', '--quiet', '--force', '--detach', commit);
  git('-C', checkout, 'clean', '--quiet', '-xdff', '--exclude=/node_modules', '--exclude=/build');
  const locks = 'package-lock.json node_modules/.installed-lock.json';
  const install = `cmp --silent ${locks} || { npm ci; cp ${locks}; }; scripts/judges.sh`;
  execFileSync('bash', ['-ec', install], { cwd: checkout, stdio: 'inherit' });
  return commit;
}

/** @type {(suite: Suite, variables: Record<string, string>) => Promise<Tally>} */
function runSuite({ files, command, env, workers = 1 }, variables) {
  const options = { cwd: checkout, env: { KVORUM_AT_LENGTH: '1', ...variables, ...env } };
  return runInOrder([
    () => runJest(`node node_modules/jest/bin/jest.js --maxWorkers=${workers}`, files, options),
    async () => (command === undefined ? sum([]) : runCommand(command, options)),
  ]);
}

/** @type {(suite: Suite, commit: string) => Promise<Tally>} */
async function runAndRecord(suite, commit) {
  const seed = Number(process.env.KVORUM_SEED ?? randomInt(1_000_000_000));
  console.log(`\n=== ${suite.name}, with KVORUM_SEED=${seed}`);
  const begin = Date.now();
  const tally = await runSuite(suite, { KVORUM_SEED: `${seed}`, KVORUM_CONTINUE: '0' });
  const result = tally.failed.length > 0 ? 'failed' : tally.skipped.length > 0 ? 'incomplete' : 'passed';
  const times = tally.files.flatMap((file) => (file.name.startsWith('test/deep/journeys/') ? file.tests : [file]));
  const steps = Object.fromEntries(times.map(({ name, seconds }) => [name, seconds]));
  const date = new Date(begin).toISOString().slice(0, 10);
  const failedFiles = suite.files.filter((file) => tally.failed.some((line) => line.startsWith(`${file}:`)));
  const run = { commit, date, seconds: secondsSince(begin), seed, steps };
  records.write(suite.name, { result, ...run, ...(failedFiles.length > 0 && { failedFiles }) });
  return tally;
}

/**
 * Installs the programs of a suite, and returns it as HEAD has it: the working tree may have other tests.
 *
 * @type {(name: string) => Suite}
 */
function prepareSuite(name) {
  const committed = /** @type {import('./suites.cjs')} */ (require(join(checkout, 'scripts/ci/suites.cjs')));
  const suite = [...committed.PARTS, ...committed.ON_DEMAND].find((one) => one.name === name);
  if (suite === undefined) throw new Error(`HEAD has no suite ${name}: commit it first`);
  if (suite.judges) execFileSync('scripts/judges.sh', suite.judges, { cwd: checkout, stdio: 'inherit' });
  return suite;
}

/**
 * Runs suites in order, and leaves out those that are not expected to end in time.
 *
 * @type {(names: readonly string[], minutes?: number) => Promise<Tally>}
 */
async function runAll(names, minutes = Infinity) {
  const begin = Date.now();
  /** @type {Map<string, Tally>} */
  const tallies = new Map();
  /** @type {string | undefined} */
  let commit;
  for (const name of names) {
    if (secondsSince(begin) + records.expectedSeconds(name) > minutes * 60) continue;
    commit ??= checkOut();
    tallies.set(name, await runAndRecord(prepareSuite(name), commit));
  }
  if (tallies.size === 0) console.log(`Nothing that needs a run fits into ${minutes} minutes.`);
  printResults([...tallies.keys()]);
  return sum([...tallies.values()]);
}

/** @type {(name: string) => Promise<Tally>} */
async function continueSuite(name) {
  checkOut();
  const suite = prepareSuite(name);
  const { seed = 0, failedFiles: files = suite.files } = records.read()[name] ?? {};
  const tally = await runSuite({ ...suite, files }, { KVORUM_SEED: `${seed}`, KVORUM_CONTINUE: '1' });
  console.log(`This run is not recorded. Only a run from the start counts: .ci/deep ${name}`);
  return tally;
}

/** @type {(names: readonly string[]) => void} */
function printResults(names) {
  for (const name of names) console.log(`${name}: ${records.describe(name)}`);
}

/** @type {(tally: Tally) => number} */
function finish(tally) {
  printTally(tally);
  return tally.failed.length === 0 ? 0 : 1;
}

/** @type {(suites: readonly Suite[]) => string[]} */
const namesOf = (suites) => suites.map(({ name }) => name);

/** @type {(args: readonly string[]) => Promise<number>} */
async function main(args) {
  const line = args.join(' ');
  const all = namesOf([...PARTS, ...ON_DEMAND]);
  if (line === '--check' || line === '--list') {
    printResults(line === '--check' ? namesOf(PARTS) : all);
    return 0;
  }
  if (/^--next \d+$/.test(line)) return finish(await runAll(namesOf(records.queue(PARTS)), Number(args[1])));
  const continued = all.find((name) => line === `--continue ${name}`);
  if (continued !== undefined) return finish(await continueSuite(continued));
  if (args.every((name) => all.includes(name))) return finish(await runAll(args));
  console.error(`invalid arguments: ${line}. See .ci/deep --help. The suites are: ${all.join(', ')}`);
  return 64;
}

main(process.argv.slice(2)).then((code) => (process.exitCode = code));
