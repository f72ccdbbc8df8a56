// What the build does with files for bash: their text is the module. It is read again, because Jest drops a `#!` line.
const { readFileSync } = require('node:fs');

module.exports = {
  process: (_, path) => ({ code: `module.exports = ${JSON.stringify(readFileSync(path, 'utf8'))};` }),
};
