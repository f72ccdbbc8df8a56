// Builds the JavaScript before the tests that run it. A test that needs declarations or the archive gets them from built.ts.
const { spawnSync } = require('node:child_process');
const { join } = require('node:path');

module.exports = () => {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [join(__dirname, '../../scripts/build.mjs'), '--no-declarations'],
    {
      encoding: 'utf8',
    },
  );
  if (status !== 0) throw new Error(`the package could not be built:\n${stdout}${stderr}`);
};
