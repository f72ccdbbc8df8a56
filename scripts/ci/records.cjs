// @ts-check
// .ci/deep.json: the last run of each part of the deep tier.
const { spawnSync } = require('node:child_process');
const { readFileSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');

/**
 * @typedef {object} Run
 * @property {string} commit
 * @property {'passed' | 'failed' | 'incomplete'} result It is incomplete if tests were skipped because a program is unavailable.
 * @property {string} date The day of the run, such as 2026-03-01.
 * @property {number} seconds
 * @property {Record<string, number>} steps The seconds of each step of a journey, and of each other test file.
 * @property {string[]} [failedFiles]
 * @property {number} seed KVORUM_SEED repeats the run with it.
 */

/** What a part is expected to take until it has run to its end. */
const USUAL_SECONDS = 45 * 60;

class Records {
  /** @param {string} checkout */
  constructor(checkout) {
    this.checkout = checkout;
    this.file = join(checkout, '.ci/deep.json');
  }

  /** @returns {Record<string, Run>} */
  read() {
    return JSON.parse(readFileSync(this.file, 'utf8'));
  }

  /** @type {(name: string, run: Run) => void} */
  write(name, run) {
    const runs = Object.entries({ ...this.read(), [name]: run }).sort(([a], [b]) => (a < b ? -1 : 1));
    writeFileSync(this.file, `${JSON.stringify(Object.fromEntries(runs), undefined, 2)}\n`);
  }

  /** @type {(name: string) => string} */
  describe(name) {
    const run = this.read()[name];
    if (run === undefined) return 'never run';
    const age = this.#ageOf(run);
    const when =
      age === Infinity ? 'on a commit that this clone does not have' : `${age} commit${age === 1 ? '' : 's'} ago`;
    return `${run.result} in ${run.seconds} s on ${run.date}, ${when}`;
  }

  /**
   * The parts that need a run: those that have failed, and then the oldest. A pass on this commit needs none.
   *
   * @type {<T extends { name: string }>(parts: readonly T[]) => T[]}
   */
  queue(parts) {
    const runs = this.read();
    const failed = parts.filter(({ name }) => runs[name]?.result === 'failed');
    const others = parts
      .filter((part) => !failed.includes(part))
      .map((part) => ({ part, age: this.#ageOf(runs[part.name]) }))
      .filter(({ age }) => age > 0)
      .sort((a, b) => (a.age === b.age ? 0 : b.age - a.age));
    return [...failed, ...others.map(({ part }) => part)];
  }

  /** @type {(name: string) => number} */
  expectedSeconds(name) {
    const run = this.read()[name];
    return run === undefined || run.result === 'failed' ? USUAL_SECONDS : run.seconds;
  }

  /** @type {(run: Run | undefined) => number} */
  #ageOf(run) {
    const count = run === undefined ? '' : this.#git('rev-list', '--count', `${run.commit}..HEAD`).stdout;
    return count === '' ? Infinity : Number(count);
  }

  /** @param {string[]} args */
  #git(...args) {
    return spawnSync('git', args, { cwd: this.checkout, encoding: 'utf8' });
  }
}

module.exports = { Records };
