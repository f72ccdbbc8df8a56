// @ts-check
// Runs the commands of the gate and the deep tier, and counts what has passed.
const { spawn } = require('node:child_process');
const { once } = require('node:events');
const { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { join, relative } = require('node:path');

/**
 * @typedef {{ name: string, seconds: number }} Time
 *
 * @typedef {object} Tally
 * @property {number} passed
 * @property {string[]} failed One line for each failure.
 * @property {string[]} skipped The suites of programs that scripts/judges.sh has marked as unavailable.
 * @property {(Time & { tests: Time[] })[]} files The time of each test file, and of its tests.
 *
 * @typedef {object} Options
 * @property {string} [cwd]
 * @property {Record<string, string>} [env] More variables.
 * @property {boolean} [isBuffered] Print the output at the end, so that it does not mix with another command's.
 * @property {boolean} [isNewcomer] Run jest through as-newcomer.sh.
 *
 * @typedef {{ status: string, title: string, duration?: number, failureMessages: string[] }} TestResult
 * @typedef {{ name: string, status: string, message: string, startTime: number, endTime: number, assertionResults: TestResult[] }} FileResult
 */

const root = join(__dirname, '../..');

/** Where as-newcomer.sh copies the checkout. */
const NEWCOMER_CHECKOUT = '/var/cache/kvorum-newcomer/my clone';

/** @type {(begin: number) => number} */
const secondsSince = (begin) => Math.round((Date.now() - begin) / 1000);

/** @type {(tallies: readonly Partial<Tally>[]) => Tally} */
const sum = (tallies) => ({
  passed: tallies.reduce((total, { passed = 0 }) => total + passed, 0),
  failed: tallies.flatMap(({ failed = [] }) => failed),
  skipped: tallies.flatMap(({ skipped = [] }) => skipped),
  files: tallies.flatMap(({ files = [] }) => files),
});

/**
 * The test files that patterns select. A pattern is a regular expression for a folder or a file below test/, without `.test.ts`.
 *
 * @type {(patterns: readonly string[]) => string[]}
 * @throws if a pattern selects nothing, because a renamed test would otherwise silently stop running.
 */
function findTests(patterns) {
  const selected = patterns.flatMap((pattern) => {
    const expression = new RegExp(`^(?:${pattern})(?:/.*)?\\.test\\.ts$`);
    const files = allTests.filter((file) => expression.test(file));
    if (files.length === 0) throw new Error(`no test file matches ${pattern}`);
    return files;
  });
  return [...new Set(selected)].map((file) => `test/${file}`);
}

const allTests = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' }).sort();

/**
 * Runs a shell command, which counts as one test.
 *
 * @type {(command: string, options?: Options, args?: readonly string[]) => Promise<Tally>}
 */
async function runCommand(command, { cwd = root, env = {}, isBuffered = false } = {}, args = []) {
  const begin = Date.now();
  const child = spawn('bash', ['-c', `exec 2>&1; ${command} "$@"`, 'bash', ...args], {
    cwd,
    env: { ...process.env, ...env },
    stdio: ['ignore', isBuffered ? 'pipe' : 'inherit', 'inherit'],
  });
  let output = '';
  child.stdout?.setEncoding('utf8').on('data', (text) => (output += text));
  const [code] = await once(child, 'close');
  console.log(`${output}--- ${code === 0 ? 'passed' : 'FAILED'} in ${secondsSince(begin)} s: ${command}`);
  return sum([code === 0 ? { passed: 1 } : { failed: [`${command}: exit code ${code}`] }]);
}

/**
 * Runs a command that takes jest's options. A skipped test counts as failed, unless its program is unavailable.
 *
 * @type {(command: string, files?: readonly string[], options?: Options) => Promise<Tally>}
 */
async function runJest(command, files = [], options = {}) {
  const { cwd = root, isNewcomer = false } = options;
  // The newcomer writes the report, and may have no access to root's TMPDIR.
  const folder = mkdtempSync(join(isNewcomer ? '/tmp' : tmpdir(), 'kvorum-ci-'));
  try {
    if (isNewcomer) chmodSync(folder, 0o733);
    const line = isNewcomer ? `scripts/ci/as-newcomer.sh ${command}` : command;
    const report = join(folder, 'report.json');
    const selection = files.length === 0 ? [] : ['--runTestsByPath', ...files];
    const { failed } = await runCommand(line, options, ['--json', `--outputFile=${report}`, ...selection]);
    /** @type {FileResult[]} */
    const results = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')).testResults : [];
    const tally = sum(results.map((result) => countFile(result, isNewcomer ? NEWCOMER_CHECKOUT : cwd)));
    if (tally.failed.length > 0) return tally;
    // A run can fail although every test has passed, or leave out a file that is in no project.
    const missing = files.filter((file) => !tally.files.some(({ name }) => name === file));
    return { ...tally, failed: [...failed, ...missing.map((file) => `${file}: it was not run`)] };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @type {(result: FileResult, checkout: string) => Tally} */
function countFile(result, checkout) {
  const name = relative(checkout, result.name);
  /** @type {(text: string) => string} */
  const describe = (text) => `${name}: ${text.replace(/\s+/g, ' ').slice(0, 400)}`;
  const tally = sum(
    result.assertionResults.map(({ status, title, failureMessages }) => {
      if (status === 'passed') return { passed: 1 };
      if (status === 'pending' && title.startsWith('unavailable: ')) return { skipped: [describe(title)] };
      return { failed: [describe(`${title}: ${failureMessages[0] ?? status}`)] };
    }),
  );
  if (result.status === 'failed' && tally.failed.length === 0) tally.failed.push(describe(result.message));
  const tests = result.assertionResults.map(({ title, duration = 0 }) => ({
    name: title,
    seconds: Math.round(duration / 1000),
  }));
  return { ...tally, files: [{ name, seconds: Math.round((result.endTime - result.startTime) / 1000), tests }] };
}

/**
 * Repeats the failures, because a long log may be cut in its middle, and prints the closing line.
 *
 * @type {(tally: Tally) => void}
 */
function printTally({ passed, failed, skipped }) {
  for (const line of skipped) console.log(`SKIPPED ${line}`);
  for (const line of failed.slice(0, 20)) console.log(`FAILED ${line}`);
  console.log(`${passed} passed, ${failed.length} failed, ${skipped.length} skipped`);
}

/**
 * Runs steps one at a time, up to the first that fails.
 *
 * @type {(steps: readonly (() => Promise<Tally>)[]) => Promise<Tally>}
 */
async function runInOrder(steps) {
  let tally = sum([]);
  for (const step of steps) {
    if (tally.failed.length === 0) tally = sum([tally, await step()]);
  }
  return tally;
}

module.exports = { findTests, printTally, root, runCommand, runInOrder, runJest, secondsSince, sum };
