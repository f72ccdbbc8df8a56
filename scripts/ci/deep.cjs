// @ts-check
// The command line of .ci/deep.
const { execFileSync } = require('node:child_process');
const { randomInt } = require('node:crypto');
const { rmSync } = require('node:fs');
const { join } = require('node:path');

const { printTally, root, runCommand, runInOrder, runJest, secondsSince, sum } = require('./commands.cjs');
const { Records } = require('./records.cjs');
const { JOURNEYS, PARTS } = require('./suites.cjs');

/** @typedef {import('./commands.cjs').Tally} Tally */
/** @typedef {import('./suites.cjs').Part} Part */

const records = new Records(root);
// The path is always the same, because labs are named after it: a run then finds saved disks, and what a killed run has left.
const checkout = join(/** @type {string} */ (process.env.KVORUM_JUDGES), 'deep-checkout');

/** @type {(...args: string[]) => string} */
const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim();

/** Checks out HEAD, and returns its commit. */
function checkOut() {
  const commit = git('rev-parse', 'HEAD');
  console.log(`Testing ${commit.slice(0, 8)}, without uncommitted changes, in ${checkout}`);
  rmSync(checkout, { recursive: true, force: true });
  git('clone', '--quiet', '--no-checkout', root, checkout);
  git('-C', checkout, 'checkout', '--quiet', '--detach', commit);
  execFileSync('bash', ['-c', 'npm ci && scripts/judges.sh'], { cwd: checkout, stdio: 'inherit' });
  return commit;
}

/** @type {(part: Part, commit: string) => Promise<Tally>} */
async function runPart({ name, files, command, judges = [], env, node }, commit) {
  const seed = Number(process.env.KVORUM_SEED ?? randomInt(1_000_000_000));
  console.log(`\n=== ${name}, with KVORUM_SEED=${seed}`);
  const options = { cwd: checkout, env: { KVORUM_AT_LENGTH: '1', KVORUM_SEED: `${seed}`, ...env } };
  // Only the tests in test/deep need the machine for themselves.
  const workers = files.some((file) => file.startsWith('test/deep/')) ? 1 : 2;
  const jest = `${node === undefined ? 'node' : `"$KVORUM_JUDGES/bin/${node}"`} node_modules/jest/bin/jest.js --maxWorkers=${workers}`;
  const begin = Date.now();
  const tally = await runInOrder([
    async () => (judges.length === 0 ? sum([]) : runCommand('scripts/judges.sh', options, judges)),
    () => (command === undefined ? runJest(jest, files, options) : runCommand(command, options)),
  ]);
  const result = tally.failed.length > 0 ? 'failed' : tally.skipped.length > 0 ? 'incomplete' : 'passed';
  records.write(name, { commit, result, seconds: secondsSince(begin), seed });
  return tally;
}

/**
 * Runs parts in order, and leaves out those that are not expected to end in time.
 *
 * @type {(parts: readonly Part[], minutes?: number) => Promise<number>}
 */
async function runParts(parts, minutes = Infinity) {
  const begin = Date.now();
  /** @type {Map<string, Tally>} */
  const tallies = new Map();
  /** @type {string | undefined} */
  let commit;
  for (const part of parts) {
    if (secondsSince(begin) + records.expectedSeconds(part.name) > minutes * 60) continue;
    commit ??= checkOut();
    // The working tree may have tests that the commit lacks.
    const { PARTS: committed } = /** @type {{ PARTS: Part[] }} */ (require(join(checkout, 'scripts/ci/suites.cjs')));
    const tested = committed.find(({ name }) => name === part.name);
    tallies.set(
      part.name,
      tested ? await runPart(tested, commit) : sum([{ failed: [`${part.name}: commit it first`] }]),
    );
  }
  if (tallies.size === 0) console.log(`Nothing that needs a run fits into ${minutes} minutes.`);
  printResults([...tallies.keys()]);
  const tally = sum([...tallies.values()]);
  printTally(tally);
  return tally.failed.length === 0 ? 0 : 1;
}

/** @type {(names: readonly string[]) => void} */
function printResults(names) {
  for (const name of names) {
    console.log(`${name}: ${partsNamed(name).length === 0 ? 'never run, it has no test yet' : records.describe(name)}`);
  }
}

/** @type {(name: string) => Part[]} */
const partsNamed = (name) => PARTS.filter((part) => `${part.name}/`.startsWith(`${name}/`));

/** @type {(args: readonly string[]) => Promise<number>} */
async function main(args) {
  const line = args.join(' ');
  if (line === '--check' || line === '--list') {
    printResults(line === '--check' ? JOURNEYS : PARTS.map(({ name }) => name));
    return 0;
  }
  if (/^--next \d+$/.test(line)) return runParts(records.queue(PARTS), Number(args[1]));
  const unknown = args.filter((name) => partsNamed(name).length === 0);
  if (unknown.length === 0) return runParts(args.flatMap(partsNamed));
  console.error(`invalid arguments: ${unknown.join(' ')}. See .ci/deep --help, and .ci/deep --list for the suites`);
  return 64;
}

main(process.argv.slice(2)).then((code) => (process.exitCode = code));
