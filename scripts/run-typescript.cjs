// Lets Node run the examples' TypeScript without a compiler of its own in the user's way. Types are checked elsewhere.
const { transformSync } = require('@swc/core');
const { readFileSync } = require('node:fs');

require.extensions['.ts'] = (module, filename) => {
  const { code } = transformSync(readFileSync(filename, 'utf8'), {
    filename,
    sourceMaps: false,
    module: { type: 'commonjs' },
    jsc: { parser: { syntax: 'typescript' }, target: 'esnext' },
  });
  module._compile(code, filename);
};

// The library imports its bash files as text.
require.extensions['.sh'] = (module, filename) => {
  module.exports = readFileSync(filename, 'utf8');
};
