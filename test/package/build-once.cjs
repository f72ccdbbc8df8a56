// Builds and packs the library once, before the tests that run it as its users do.
const { spawnSync } = require('node:child_process');
const { join } = require('node:path');

module.exports = () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(__dirname, '../../scripts/pack.mjs')], {
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`the package could not be built:\n${stdout}${stderr}`);
  process.env.KVORUM_TEST_ARCHIVE = stdout.trim();
};
