// Holds back what tests print, such as the warnings of a synth, and shows it only if one of them fails.
const { Console } = require('node:console');
const { dirname } = require('node:path');

const ofJest = { paths: [dirname(require.resolve('@jest/core', { paths: [require.resolve('jest')] }))] };
const { TestEnvironment } = require(require.resolve('jest-environment-node', ofJest));

/** @typedef {{ name: string, mode?: string, children?: Entry[] }} Entry A test or a `describe`. */

const STREAMS = [process.stdout, process.stderr];

/** @type {(entry: Entry) => boolean} Whether `skipWithout` has added it. Jest has no call that skips the enclosing block. */
const isSkipReason = ({ mode, name }) => mode === 'skip' && /^(?:missing|unavailable): /.test(name);

/** @type {(entry: Entry) => void} */
function skipAll(entry) {
  entry.mode = 'skip';
  entry.children?.forEach(skipAll);
}

module.exports = class QuietEnvironment extends TestEnvironment {
  #originals = STREAMS.map((stream) => stream.write);
  #printed = '';

  async setup() {
    await super.setup();
    // The deep tier is run for its figures.
    if (process.env.KVORUM_AT_LENGTH === '1') return;
    // The console of jest reports to its main process, past the streams.
    this.global.console = new Console(process.stdout, process.stderr);
    for (const stream of STREAMS) {
      stream.write = (chunk, ...rest) => {
        this.#printed += String(chunk);
        rest.find((argument) => typeof argument === 'function')?.();
        return true;
      };
    }
  }

  handleTestEvent({ name, test, describeBlock }) {
    if (name === 'run_describe_start' && describeBlock.children.some(isSkipReason)) skipAll(describeBlock);
    if (name !== 'test_done') return;
    if (test.errors.length > 0) this.#originals[1].call(process.stderr, this.#printed);
    this.#printed = '';
  }

  async teardown() {
    STREAMS.forEach((stream, i) => (stream.write = this.#originals[i]));
    await super.teardown();
  }
};
