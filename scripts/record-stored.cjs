// Records a sample of everything that a release stores, for the tests that open it:
//   node scripts/record-stored.cjs BUILT_CHECKOUT FOLDER
// It needs Linux, and rclone and restic from scripts/judges.sh. The writers are in test/stored/writers.ts.
const { mkdirSync, mkdtempSync, rmSync } = require('node:fs');
const { tmpdir } = require('node:os');
const { join, resolve } = require('node:path');

require('./run-typescript.cjs');
const { Release, WRITERS } = require('../test/stored/writers.ts');

/**
 * @param {string} checkout
 * @param {string} folder
 */
async function record(checkout, folder) {
  const release = new Release(checkout, folder);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const write of WRITERS) {
    const scratch = mkdtempSync(join(tmpdir(), 'kvorum-stored-'));
    try {
      process.chdir(scratch);
      process.env.HOME = scratch;
      await write(release);
    } finally {
      process.chdir(tmpdir());
      rmSync(scratch, { recursive: true, force: true });
    }
  }
}

const [checkout, folder] = process.argv.slice(2);
if (checkout === undefined || folder === undefined) throw new Error('usage: record-stored.cjs BUILT_CHECKOUT FOLDER');
void record(resolve(checkout), resolve(folder));
