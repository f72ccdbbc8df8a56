// @ts-check
// What the deep tier runs. A suite has at most four running hosts. One that takes much more than 20 minutes is split into parts.
const { basename } = require('node:path');

const { findTests } = require('./commands.cjs');

/**
 * @typedef {object} Suite
 * @property {readonly string[]} [tests] Patterns for `findTests`.
 * @property {string} [command] What runs instead of tests.
 * @property {'files' | Record<string, Suite>} [parts] One part for each file, or what differs between the parts.
 * @property {readonly string[]} [judges] The programs that scripts/judges.sh installs only on request.
 * @property {Record<string, string>} [env]
 * @property {string} [node] The name of another Node in scripts/judges.sh.
 *
 * @typedef {Suite & { name: string, files: readonly string[] }} Part
 */

/** These use only the commands of the manual. */
const JOURNEYS = ['change', 'masters', 'upgrade', 'disaster', 'deckhouse', 'ignition', 'adopt'];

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

const LIBRARY = '(?!(?:conformance|deep|lab|package|runbooks|hostile)/).*';

/** @type {Record<string, Suite>} */
const SUITES = {
  change: { tests: ['deep/journeys/change'] },
  masters: { tests: ['deep/journeys/masters'] },
  upgrade: { tests: ['deep/journeys/upgrade'], judges: BEFORE_UPGRADE },
  disaster: { tests: ['deep/journeys/disaster'], judges: BEFORE_UPGRADE },
  deckhouse: { tests: ['deep/journeys/deckhouse'] },
  ignition: { tests: ['deep/journeys/ignition'] },
  adopt: { tests: ['deep/journeys/adopt'], judges: BEFORE_UPGRADE },

  // Faults and runbooks on hosts of the lab: unmodified Debian, and hosts that boot from Ignition configs.
  debian: { tests: ['deep/debian'], parts: 'files' },
  clusters: { tests: ['deep/clusters'], parts: 'files' },
  'own-kernel': { tests: ['deep/own-kernel'] },

  // Real programs.
  'deckhouse-runbooks': {
    tests: ['deep/deckhouse'],
    parts: { 1.76: { env: { KVORUM_DECKHOUSE: '1.76' } }, 1.77: { env: { KVORUM_DECKHOUSE: '1.77' } } },
  },
  objects: {
    tests: ['conformance/(deckhouse|audit|cli|changes|examples|gitops|saved-secrets)', 'deep/api-server-judge'],
  },
  kubeadm: {
    tests: ['conformance/(kubeadm|balancer)'],
    judges: ['kubeadm-1.35', 'kubeadm-1.36', 'kube-apiserver-1.33'],
  },
  machine: { tests: ['conformance/(machine|butane|ignition|yaml)'] },
  etcd: { tests: ['conformance/etcd', 'deep/etcd-.*'] },
  runbooks: {
    parts: {
      stubs: { tests: ['runbooks/(?!scripts/walk).*'], env: { KVORUM_ANSWERS: 'live' } },
      etcd: { tests: ['conformance/runbooks'], judges: ['kubeadm-1.31'] },
      killed: { tests: ['deep/runbooks-killed'] },
      life: { tests: ['deep/runbooks-life'] },
    },
  },
  terraform: { tests: ['conformance/terraform', 'deep/(cdktn|.*/yandex-cloud)'] },
  libvirt: {
    parts: {
      scripts: { tests: ['conformance/libvirt', 'deep/.*/libvirt'] },
      machines: { tests: ['deep/(libvirt|ignition-boot)'], judges: ['cloud-image', 'ignition-image'] },
    },
  },

  // The tests of `npm run test:all`, with all their cases.
  library: { tests: [LIBRARY] },
  hostile: { tests: ['hostile', 'conformance/hostile-texts'] },
  walk: {
    tests: ['runbooks/scripts/walk'],
    parts: { 1: { env: { KVORUM_PART: '1/2' } }, 2: { env: { KVORUM_PART: '2/2' } } },
  },
  package: { tests: ['package', 'conformance/typescript'] },
  site: { command: 'npm run docs:site && npm test --prefix site' },

  // Other versions of outside programs.
  node: {
    tests: [LIBRARY, 'runbooks', 'hostile', 'package/released-programs'],
    env: { KVORUM_AT_LENGTH: '0' },
    parts: { 22: { node: 'node-22' }, 24: { node: 'node-24' } },
  },
  versions: {
    parts: {
      'kubernetes-older': { tests: ['deep/kubernetes-older'], judges: components(31, 32, 33) },
      'kubernetes-newer': { tests: ['deep/kubernetes-newer'], judges: components(35, 36, 37) },
      'upgrade-1.35': { tests: ['deep/upgrade-kubernetes'], judges: [...wholeRelease(35), ...etcd('3.6.6')] },
      'new-program': { tests: ['deep/new-program'], judges: [...wholeRelease(36), 'etcd-3.6.8'] },
      'yandex-provider': { tests: ['deep/yandex-provider'], judges: ['yandex-provider'] },
      npm: { tests: ['deep/npm-versions'] },
    },
  },
};

/** @type {(name: string, suite: Suite) => Part[]} */
function partsOf(name, { parts, ...suite }) {
  const files = findTests(suite.tests ?? []);
  if (parts === undefined) return [{ ...suite, name, files }];
  if (parts === 'files')
    return files.map((file) => ({ ...suite, name: `${name}/${basename(file, '.test.ts')}`, files: [file] }));
  return Object.entries(parts).flatMap(([part, own]) => partsOf(`${name}/${part}`, { ...suite, ...own }));
}

/** Everything that can be run separately, as `SUITE` or `SUITE/PART`. */
const PARTS = Object.entries(SUITES).flatMap(([name, suite]) => partsOf(name, suite));

module.exports = { JOURNEYS, PARTS };
