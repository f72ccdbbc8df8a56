// Ends a run with what its skipped tests need. test/judges/shared.ts puts that into the title of a skipped test.
const { setImmediate } = require('node:timers');

module.exports = class SkipReporter {
  /** @type {(contexts: unknown, run: import('@jest/test-result').AggregatedResult) => void} */
  onRunComplete(_, { testResults: files }) {
    const reasonsByFile = files.map(({ testResults }) =>
      testResults
        .filter(({ status }) => status === 'pending')
        .flatMap(({ title }) => /^(?:missing: |(?=unavailable: ))(.*)/.exec(title)?.[1].split('; ') ?? []),
    );
    const lines = [...new Set(reasonsByFile.flat())].sort().map((reason) => {
      const count = reasonsByFile.filter((reasons) => reasons.includes(reason)).length;
      return `  ${reason} (${count} ${count === 1 ? 'file' : 'files'})\n`;
    });
    if (lines.length === 0) return;
    // After jest's summary, whose reporter always comes last.
    setImmediate(() => process.stderr.write(`\nTests were skipped because something is missing:\n${lines.join('')}`));
  }
};
