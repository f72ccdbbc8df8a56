// @ts-check
// What the gate runs. It must not get slower: if you add something slow, leave another test to the deep tier.
const { existsSync } = require('node:fs');

const { findTests, runCommand, runJest, sum } = require('./commands.cjs');

const WORKERS = 2;

/** The longest come first, so that both workers end at about the same time. */
const STATIC_CHECKS = [
  'npm run --silent lint',
  'npm run --silent format:check',
  'npm run --silent types',
  "git ls-files .ci/run .ci/deep 'scripts/*.sh' 'lib/*.sh' 'test/lab/*.sh' 'test/judges/fake-cloud/*.sh' 'test/deep/*.sh' 'bench/*.sh' | xargs shellcheck",
  'npm run --silent api:check',
  'npm run --silent docs:check',
  'npm run --silent package:check',
  'npm run --silent layers',
  '"$KVORUM_JUDGES/bin/actionlint" .github/workflows/*.yml',
  '.ci/deep --check',
];

/** The gate runs every other test of a runbook's script. */
const IN_NPM_TEST = ['tools', 'objects', 'typed-blocks'];
const WITHOUT_GUARDS = ['walk', 'status/', 'macos', 'installer', 'release-channel', 'stub-hosts'];

/** Slow tests that need only Node, bash, openssl and ssh-keygen. Guards against data loss and leaks always belong in the gate. */
const SLOW_TESTS = [
  'package/(released-programs|released-locks|first-command|start-up|emergency)',
  // Data loss.
  'stored/scripts',
  `runbooks/scripts/(?!${[...IN_NPM_TEST, ...WITHOUT_GUARDS].join('|')}).*`,
  '(kubeadm/installer|libvirt|terraform)/apply-script',
  'deckhouse/(dhctl/bootstrap-script|nodes/host-groups|changes/wipe-law)',
  '(kubeadm/installer|libvirt|cluster)/changes',
  'yandex/(moving-hosts|leaving-workers)',
  'cluster/(held-changes|names|migrated-cloud|rendered-charts)',
  'tools/sent-objects',
  'package/single-constructs',
  'cli/adopt',
  'app/writer/killed',
  'kubeadm/hosts/certificate-renewal',
  // Leaks.
  'app/(leak|secrets)',
  'cluster/(secret-law|plain-secrets)',
  'existing/(secrets/no-leak|kubeadm)',
  'hostile/ways-out',
  'machine/cloud-init',
  'package/(secrets|import)-command',
  'package/environments',
  'tools/plan-comment',
  'changes/rows',
  'cluster/foreign-strategies',
  'yandex/yandex-cloud',
  // The convergence law: every change of a program gets a row in the plan, or is rejected.
  'kubeadm/law/plans',
  // A new cluster is safe without any prop, and a running one keeps what could harm it.
  'kubeadm/safe-defaults',
  'tools/init-law',
  'yandex/new-and-running',
  // The verdicts of status.sh, and the programs in the manual.
  'runbooks/scripts/status/status-(lost|output)',
  'docs/(snippets|docstrings|advice)',
  // The gate's own rule for skipped tests.
  'support/skips',
];

const REAL_PROGRAMS = [
  'conformance/(kubeadm/config-validate|kubeadm/approve-kubelets|deckhouse/settings|machine/machine-hosts)',
  // Data loss.
  'conformance/runbooks/runbooks-(etcd|refused|lost-members|remove-member|salvage|selector|ssh|manual-edits|extra-files)',
  'conformance/etcd/(etcd-backup|backup-law)',
  'conformance/runbooks/restore-objects-law',
  'conformance/cli/(identity|node-counts|live-selectors|migrated-cloud|lost-in-cloud|destroy|two-teams-neighbors|newer-release|helm-charts|changed-secrets)',
  'conformance/(changes|kubeadm/etcd-guard|machine/installer-host)',
  'conformance/terraform/(terraform-(apply|workers|masters)|state-lock)',
  // Leaks.
  'conformance/(kubeadm/intermediate-ca|preview)',
  'conformance/(cli/apply|cli/restore|cli/diff|cli/server-check|deckhouse/properties|hostile-texts|terraform/terraform-user-data)',
];

/** @typedef {import('./commands.cjs').Tally} Tally */

/** @type {(commands: readonly string[]) => Promise<Tally>} */
async function runSideBySide(commands) {
  const queue = commands.values();
  /** @type {Tally[]} */
  const tallies = [];
  const work = async () => {
    for (const command of queue) tallies.push(await runCommand(command, { isBuffered: true }));
  };
  await Promise.all(Array.from({ length: WORKERS }, work));
  return sum(tallies);
}

/** For a later stage that is run alone, in a new clone. */
const installIfMissing = async () => (existsSync('node_modules') ? sum([]) : runCommand('npm ci'));

/** @type {Record<string, readonly (() => Promise<Tally>)[]>} */
const STAGES = {
  static: [
    () => runCommand('npm ci && node scripts/pack.mjs'),
    () => runCommand('scripts/judges.sh shellcheck actionlint'),
    () => runSideBySide(STATIC_CHECKS),
  ],
  fast: [
    installIfMissing,
    () => runJest(`npm test -- --maxWorkers=${WORKERS}`, [], { isNewcomer: true }),
    () => runJest(`npx jest --maxWorkers=${WORKERS}`, findTests(SLOW_TESTS)),
  ],
  programs: [
    installIfMissing,
    () => runCommand('ls -d "$KVORUM_SHARED/upstream" && scripts/judges.sh'),
    () => runJest(`npx jest --maxWorkers=${WORKERS}`, findTests(REAL_PROGRAMS)),
  ],
  lab: [
    installIfMissing,
    () => runCommand('scripts/judges.sh'),
    () => runJest('scripts/ci/alone.sh npm run test:lab --'),
  ],
};

module.exports = { STAGES };
