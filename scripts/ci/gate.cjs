// @ts-check
// The command line of .ci/run.
const { printTally, runInOrder, secondsSince } = require('./commands.cjs');
const { STAGES } = require('./stages.cjs');

/** @type {(names: readonly string[]) => Promise<number>} */
async function main(names) {
  const unknown = names.filter((name) => !Object.hasOwn(STAGES, name));
  if (unknown.length > 0) {
    console.error(`there is no stage ${unknown.join(', ')}. The stages are: ${Object.keys(STAGES).join(', ')}`);
    return 64;
  }
  const begin = Date.now();
  const stages = Object.entries(STAGES).filter(([name]) => names.length === 0 || names.includes(name));
  const results = new Map(stages.map(([name]) => [name, 'not run']));
  const tally = await runInOrder(
    stages.map(([name, steps]) => async () => {
      console.log(`\n=== ${name}`);
      const start = Date.now();
      const result = await runInOrder(steps);
      results.set(name, `${result.failed.length === 0 ? 'passed' : 'FAILED'} in ${secondsSince(start)} s`);
      return result;
    }),
  );

  const slowest = tally.files.toSorted((a, b) => b.seconds - a.seconds).slice(0, 10);
  if (slowest.length > 0) console.log('\nThe slowest files:');
  for (const { name, seconds } of slowest) console.log(`${`${seconds}`.padStart(5)} s  ${name}`);
  console.log(`\nThe stages, ${secondsSince(begin)} s in all:`);
  for (const [name, result] of results) console.log(`  ${name.padEnd(9)} ${result}`);
  printTally(tally);
  return tally.failed.length === 0 ? 0 : 1;
}

main(process.argv.slice(2)).then((code) => (process.exitCode = code));
