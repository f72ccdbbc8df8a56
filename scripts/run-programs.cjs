// Runs the programs in a folder, and records what each of them wrote:
//   node scripts/run-programs.cjs FOLDER OUTCOMES.json
const { writeFileSync } = require('node:fs');
const { join, resolve } = require('node:path');

const { enterNewFolder, listPrograms, runProgram } = require('./load-program.cjs');

const [folder, output] = process.argv.slice(2).map((path) => resolve(path));
const outcomes = listPrograms(folder).map((program) => {
  enterNewFolder();
  return [program, runProgram(join(folder, program))];
});
writeFileSync(output, JSON.stringify(Object.fromEntries(outcomes)));
