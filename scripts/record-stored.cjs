// Records what users of a release have in their repositories and folders, for the tests that open it:
//   node scripts/record-stored.cjs BUILT_CHECKOUT FOLDER
// The lock, the lists of written files, and the plan and the journal of a runbook that is done and not accepted yet. Runbooks
// themselves are left out: nobody reads them back.
const { execFileSync } = require('node:child_process');
const { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const { tmpdir } = require('node:os');
const { dirname, join, resolve } = require('node:path');

const { program } = require('../test/released/stored-program.cjs');

const [released, folder] = process.argv.slice(2).map((path) => resolve(path));
const load = createRequire(join(released, 'package.json'));
const kvorum = { ...load('kvorum'), ...load('kvorum/deckhouse') };
const FILES = ['.written.json', '.written-secrets.json', 'prod/plan.json', 'prod/shape.json'];

const scratch = mkdtempSync(join(tmpdir(), 'kvorum-stored-'));
try {
  process.chdir(scratch);
  const lock = 'kvorum.lock.json';
  const hasLocks = ['lib/operations/changes', 'lib/changes'].some((path) => existsSync(join(released, path)));
  const synth = (masters, output) => {
    const folders = { outdir: `${output}/dist`, kvorumOutdir: `${output}/kvorum.out` };
    const app = kvorum.ClusterApp.forTesting(hasLocks ? { ...folders, lock } : folders);
    program(kvorum, masters)(app);
    app.synth();
  };
  synth(3, 'deployed');
  const keeps = (path) => {
    const from = join('changed/kvorum.out', path);
    if (existsSync(from)) cpSync(from, join(folder, 'output', path));
  };
  rmSync(folder, { recursive: true, force: true });
  if (hasLocks) {
    execFileSync(process.execPath, [
      join(released, 'build/cli/main.js'),
      'accept',
      '--adopt',
      '--output',
      'deployed/kvorum.out',
    ]);
    mkdirSync(folder, { recursive: true });
    cpSync(lock, join(folder, lock));
  }
  synth(1, 'changed');
  FILES.forEach(keeps);
  const plan = join(folder, 'output/prod/plan.json');
  if (existsSync(plan)) {
    const [[name, digest]] = Object.entries(JSON.parse(readFileSync(plan, 'utf8')).runbooks);
    const journal = join(folder, 'output/prod/runbooks', `${name}.journal`);
    mkdirSync(dirname(journal), { recursive: true });
    const at = '2026-12-21T10:00:00Z';
    writeFileSync(
      journal,
      `${at} ${name} ${digest}\n${at} begins leave-master-2\n${at} done leave-master-2\nEND ${digest}\n`,
    );
  }
} finally {
  process.chdir(tmpdir());
  rmSync(scratch, { recursive: true, force: true });
}
