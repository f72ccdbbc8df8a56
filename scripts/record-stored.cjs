// Records what users of a release have in their repositories and folders, for the tests that open it:
//   node scripts/record-stored.cjs BUILT_CHECKOUT FOLDER
// The lock, the lists of written files, and the plan and the journal of a runbook that is done and not accepted yet. Runbooks
// themselves are left out: nobody reads them back. Also what `kvorum apply` leaves in the cluster, on hosts and in the home folder.
const { execFileSync } = require('node:child_process');
const { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const { tmpdir } = require('node:os');
const { dirname, join, resolve } = require('node:path');

require('./run-typescript.cjs');
const { write } = require('../test/lab/files.ts');
const { APPLIED, IDENTITY, program, runOnHost } = require('../test/released/stored-program.cjs');

const [released, folder] = process.argv.slice(2).map((path) => resolve(path));
const load = createRequire(join(released, 'package.json'));
const kvorum = { ...load('kvorum'), ...load('kvorum/deckhouse'), ...load('kvorum/machine') };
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
    if (existsSync(join(released, 'lib/changes/lock/revision.ts'))) recordApply(lock);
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

/**
 * Calls the release's own writers, because a whole `kvorum apply` needs a cluster. The lock gets an identity and a revision.
 *
 * @param {string} lockFile
 */
function recordApply(lockFile) {
  const { Lock } = load('./lib/changes/lock/lock.ts');
  const { nextRevision } = load('./lib/changes/lock/revision.ts');
  const { CreationRecord } = load('./lib/tools/apply/creation/creation-record.ts');
  const { AppliedSecret } = load('./lib/tools/apply/record/applied-record.ts');
  const { LocalFiles } = load('./lib/tools/kubeconfig/local-files.ts');

  const lock = Lock.parse(readFileSync(lockFile, 'utf8'));
  const began = lock.cluster('prod');
  Object.assign(new CreationRecord({ cluster: { folder } }), { began }).save();

  const revision = nextRevision(began, nextRevision(began, undefined));
  const record = { ...began, identity: IDENTITY, revision };
  writeFileSync(lockFile, lock.with('prod', record).toString());

  const kubectl = {
    get: () => ({ objects: [] }),
    write: (_verb, secret) => {
      write(join(folder, 'kvorum-applied.json'), `${JSON.stringify(secret, undefined, 2)}\n`);
      return {};
    },
  };
  AppliedSecret.read(kubectl).write({ ...APPLIED, revision, record });

  // With a suffix, only the owner's file leads to the cluster's files.
  process.env.HOME = join(folder, 'home');
  LocalFiles.of('prod', record).withSuffix().claim(IDENTITY);

  write(join(folder, 'host/replaced'), 'original');
  runOnHost(kvorum, join(folder, 'host'), 'deliver');
}
