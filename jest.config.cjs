// Node can require these ES modules, but jest cannot.
const ES_MODULES = ['fast-check', 'pure-rand', '@peculiar', 'asn1js'].join('|');

const shared = {
  testEnvironment: '<rootDir>/test/support/quiet-environment.cjs',
  runtime: '<rootDir>/test/support/caching-runtime.cjs',
  setupFiles: ['<rootDir>/test/support/no-terminal.cjs'],
  transform: {
    '^.+\\.ts$': ['@swc/jest', { jsc: { target: 'esnext', parser: { syntax: 'typescript' } } }],
    [`/node_modules/(?:${ES_MODULES})/.+\\.js$`]: ['@swc/jest', { jsc: { target: 'esnext' } }],
    '^.+\\.sh$': '<rootDir>/test/support/shell-file.cjs',
  },
  transformIgnorePatterns: [`/node_modules/(?!(?:${ES_MODULES})/)`],
  setupFilesAfterEnv: ['<rootDir>/test/support/patience.ts'],
  moduleNameMapper: { '^kvorum$': '<rootDir>/lib/index.ts', '^kvorum/(.*)$': '<rootDir>/lib/$1/index.ts' },
};

// These run the compiled library.
const compiled = { ...shared, globalSetup: '<rootDir>/test/package/build-once.cjs' };

// Tests that take several seconds a file. `npm run test:all` runs them, and `npm test` does not.
const SLOW = [
  // Bash, with many processes.
  'deckhouse/dhctl/bootstrap-script',
  'etcd/defragmentation-script',
  'kubeadm/hosts/certificate-renewal',
  'kubeadm/installer/(apply-script|changes|many-hosts|host-functions)',
  'libvirt/apply-script',
  'runbooks/scripts/(?:status/)?(?!tools|objects|typed-blocks|status-language)[^/]+',
  'stored/scripts',
  'terraform/apply-script',
  // Jest itself.
  'support/skips',
  // Random or exhaustive.
  'existing/(kubeadm|import-hosts|import-selection)',
  'tools/sent-objects',
  'app/(writer/killed|leak|synth/same-as-cdk8s)',
  'audit/earlier-rules',
  'changes/(plan-laws|example-laws|shown-values)',
  'cluster/single-constructs/same-rows',
  'deckhouse/changes/(field-effects|machine-change|wipe-law)',
  'cluster/(secret-law|plain-secrets|rendered-charts)',
  'hostile/(expressions|ways-out|wrong-types|unknown-properties)',
  'machine/endless-input',
  'picture/losses',
  'runbooks/ways-out',
  // Many whole clusters, or the compiler.
  'app/secrets',
  'changes/rows',
  'kubeadm/hardening/hardening',
  'kubeadm/(law/plans|safe-defaults|addon-settings)',
  'cli/(plan-of-update|adopt|accept-by-hand)',
  'tools/(init-law|plan-comment)',
  'tools/modules/import-modules',
  'terraform/locks',
  'deckhouse/new-cluster',
  'plan/(ordinary|delivered)-changes',
  'cluster/(many-hosts|mistakes|changes|held-changes|migrated-cloud|foreign-strategies|step-order|settings|names|mixed-up-props)',
  'deckhouse/nodes/host-groups',
  'docs/(snippets|extend|ci|docstrings|advice|generated-tables)',
  'existing/(import|deckhouse-files|secrets/no-leak)',
  'kubeadm/(host-software|options|option-changes|existing-kubeadm|change-plans)',
  'libvirt/changes',
  'machine/(cloud-init|downloads)',
  'yandex/(access|labels|new-and-running|yandex-cloud|zones-of-hosts|cloud-options|moving-hosts|leaving-workers|machine-changes|own-app)',
].map((pattern) => `/test/${pattern}\\.test\\.ts$`);

const { availableParallelism } = require('node:os');

module.exports = {
  // By default jest leaves one of two cores idle.
  maxWorkers: Math.max(2, availableParallelism() - 1),
  // In milliseconds. A worker with a large heap is slow to exit, and after 500 jest would report it as a leak.
  workerGracefulExitTimeout: 5000,
  globalSetup: '<rootDir>/test/support/own-tmp.cjs',
  reporters: ['default', '<rootDir>/test/support/skip-reporter.cjs'],
  testSequencer: '<rootDir>/test/support/longest-first.cjs',
  projects: [
    {
      ...shared,
      displayName: 'unit',
      testMatch: ['<rootDir>/test/**/*.test.ts', '<rootDir>/examples/**/*.test.ts'],
      testPathIgnorePatterns: ['/node_modules/', '<rootDir>/test/(conformance|lab|package|deep)/', ...SLOW],
    },
    { ...shared, displayName: 'slow', testRegex: SLOW },
    { ...compiled, displayName: 'package', testMatch: ['<rootDir>/test/package/**/*.test.ts'] },
    { ...compiled, displayName: 'conformance', testMatch: ['<rootDir>/test/conformance/**/*.test.ts'] },
    // From `kvorum init` to a working cluster on unmodified Debian hosts.
    { ...compiled, displayName: 'lab', testMatch: ['<rootDir>/test/lab/**/*.test.ts'] },
    // What needs a cluster of its own, and minutes: only the deep tier runs it.
    { ...compiled, displayName: 'deep', testMatch: ['<rootDir>/test/deep/**/*.test.ts'] },
  ],
};
