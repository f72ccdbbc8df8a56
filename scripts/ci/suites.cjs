// @ts-check
// What the deep tier runs. A part has at most four running hosts, and should take at most 45 minutes on two cores.
const { findTests } = require('./commands.cjs');

/**
 * @typedef {object} Definition
 * @property {readonly string[]} tests Patterns for `findTests`.
 * @property {string} [command] What runs after the tests.
 * @property {readonly string[]} [judges] The programs that scripts/judges.sh installs only on request.
 * @property {Record<string, string>} [env]
 * @property {number} [workers] How many files run at once. The default is one, because a cluster needs the whole machine.
 *
 * @typedef {Definition & { name: string, files: readonly string[] }} Suite
 */

/** @type {(...minors: number[]) => string[]} */
const components = (...minors) =>
  ['kubeadm', 'kubelet', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].flatMap((name) =>
    minors.map((minor) => `${name}-1.${minor}`),
  );
/** @type {(minor: number) => string[]} */
const wholeRelease = (minor) => [...components(minor), `kubectl-1.${minor}`, `kube-proxy-1.${minor}`];
/** @type {(version: string) => string[]} */
const etcd = (version) => ['etcd', 'etcdctl', 'etcdutl'].map((name) => `${name}-${version}`);
const BEFORE_UPGRADE = [...wholeRelease(33), ...etcd('3.5.21'), 'etcd-3.5.30'];
const FAKE_CLOUD = ['yandex-provider', 'fake-cloud'];

// What `kvorum init` writes. test/ci/deep.test.ts compares them.
const INIT_KUBERNETES = [...wholeRelease(36), 'etcd-3.6.8', 'containerd-2', 'containerd-shim-2', 'ctr-2'];
const INIT_DECKHOUSE = { KVORUM_DECKHOUSE: '1.77' };

/** @type {(definitions: Record<string, Definition>) => Suite[]} */
const listSuites = (definitions) =>
  Object.entries(definitions).map(([name, suite]) => ({ ...suite, name, files: findTests(suite.tests) }));

/** A change needs the nearest of these, and a release needs all. */
const PARTS = listSuites({
  life: { tests: ['deep/journeys/life'], judges: BEFORE_UPGRADE },
  change: { tests: ['deep/journeys/change'] },
  walk: { tests: ['deep/journeys/walk'] },
  upkeep: { tests: ['deep/journeys/upkeep'], judges: INIT_KUBERNETES },
  credentials: { tests: ['deep/journeys/credentials'], judges: INIT_KUBERNETES },
  faults: { tests: ['deep/journeys/faults'], judges: INIT_KUBERNETES },
  adopt: { tests: ['deep/journeys/adopt'], judges: BEFORE_UPGRADE },
  ignition: { tests: ['deep/journeys/(ignition|self-forming)'] },
  cloud: { tests: ['deep/journeys/cloud'], judges: FAKE_CLOUD },
  hosts: { tests: ['deep/journeys/hosts-.*'] },
  deckhouse: { tests: ['deep/journeys/deckhouse'], env: INIT_DECKHOUSE },
  'deckhouse-runbooks': { tests: ['deep/deckhouse'], env: INIT_DECKHOUSE, workers: 2 },
  'fake-cloud': { tests: ['deep/fake-cloud'], judges: FAKE_CLOUD, workers: 2 },
  law: { tests: ['(conformance/)?kubeadm/law'], workers: 2 },
  etcd: {
    tests: ['conformance/(etcd|runbooks)', 'deep/(etcd-.*|runbooks-killed)', 'runbooks/(?!scripts/walk).*'],
    judges: ['kubeadm-1.31'],
    env: { KVORUM_ANSWERS: 'live' },
    workers: 2,
  },
  programs: {
    tests: [
      'conformance/(?!etcd/|runbooks/|kubeadm/law/|hostile-texts).*',
      'deep/(api-server-judge|cdktn|infrastructures|tutorials)',
    ],
    command: 'npm run docs:site && npm test --prefix site',
    judges: ['kubeadm-1.35', 'kubeadm-1.36', 'kube-apiserver-1.33'],
    workers: 2,
  },
});

/** These run only when their subject changes. */
const ON_DEMAND = listSuites({
  'kubernetes-conformance': {
    tests: ['deep/on-demand/kubernetes-conformance'],
    judges: [
      ...INIT_KUBERNETES,
      'e2e-1.36',
      'agnhost-1.36',
      'sample-apiserver-1.36',
      'ginkgo-1.36',
      'nginx',
      'dig',
      'nc.openbsd',
    ],
  },
  'kubernetes-versions': {
    tests: ['deep/on-demand/(kubernetes-(older|newer)|upgrade-kubernetes)'],
    judges: [...components(31, 32, 33, 36, 37), ...wholeRelease(35), ...etcd('3.6.6')],
  },
  'deckhouse-1.76': { tests: ['deep/deckhouse'], env: { KVORUM_DECKHOUSE: '1.76' }, workers: 2 },
  'tool-versions': { tests: ['deep/on-demand/(npm-versions|yandex-provider)'], judges: ['yandex-provider'] },
  'own-kernel': { tests: ['deep/on-demand/own-kernel'] },
  machines: { tests: ['deep/on-demand/(downloads|move-hosts|change-machines)'] },
  libvirt: { tests: ['deep/on-demand/(libvirt|ignition-boot)'], judges: ['cloud-image', 'ignition-image'], workers: 2 },
  'full-length': {
    tests: [
      '(?!(?:conformance|deep|lab|runbooks)/).*',
      'runbooks/scripts/walk|conformance/hostile-texts|deep/on-demand/runbooks-life',
    ],
    workers: 2,
  },
});

module.exports = { ON_DEMAND, PARTS };
