// Which module may import which, types as well. Everything may import core and topology; nothing else is allowed. A folder of a
// module with a row has that row alone. docs/architecture.md describes the modules.
const MODULES = {
  i18n: [],
  core: ['i18n'],
  topology: ['core'],
  yaml: [],
  systemd: [],
  app: ['yaml'],
  audit: ['yaml'],
  etcd: ['systemd'],
  machine: ['systemd', 'yaml'],
  runbooks: ['i18n', 'etcd/version', 'etcd/backup/copy-functions'],
  changes: ['yaml', 'runbooks'],
  picture: ['changes/lock'],
  'etcd/runbooks': ['etcd/version', 'runbooks'],
  'kubeadm/runbooks': ['kubeadm/facts', 'etcd/version', 'etcd/of-kubernetes', 'runbooks'],
  'deckhouse/runbooks': ['deckhouse/known-releases', 'deckhouse/release-features', 'etcd/version', 'runbooks'],
  // Hosts are described by groups, whose options are those of the distribution that has groups.
  roles: ['audit', 'etcd', 'machine', 'runbooks', 'changes', 'deckhouse/kinds'],
  balancer: ['systemd', 'machine', 'changes/lock', 'roles'],
  deckhouse: ['audit', 'etcd', 'runbooks', 'changes', 'roles', 'yandex/facts'],
  kubeadm: ['yaml', 'audit', 'etcd', 'systemd', 'machine', 'runbooks', 'changes', 'roles', 'balancer'],
  // What every infrastructure has in common that is made by Terraform.
  terraform: ['machine', 'runbooks', 'changes', 'roles'],
  yandex: ['machine', 'changes', 'roles', 'balancer', 'terraform'],
  libvirt: ['systemd', 'machine', 'runbooks', 'changes', 'roles', 'balancer'],
  'libvirt/runbooks': ['runbooks'],
  // The comparison of `changes` with the rules of all platforms.
  plan: ['changes', 'runbooks', '(deckhouse|kubeadm|libvirt|terraform|yandex)/changes'],
  cluster: ['app', 'audit', 'etcd', 'machine', 'roles', 'runbooks', 'changes', 'plan', 'picture', 'deckhouse'],
  // The runbooks of all platforms under the names of one subpath.
  operations: ['runbooks', 'changes', 'plan', 'etcd/version', '(etcd|kubeadm|deckhouse)/runbooks'],
  existing: ['yaml', 'audit', 'machine', 'balancer', 'deckhouse', 'kubeadm'],
};

const layers = Object.entries(MODULES).map(([module, others]) => {
  const allowed = [
    module,
    ...(['i18n', 'core'].includes(module) ? [] : ['core']),
    ...(['i18n', 'core', 'topology'].includes(module) ? [] : ['topology']),
    ...others,
  ];
  const folders = Object.keys(MODULES).filter((other) => other.startsWith(`${module}/`));
  return {
    name: `${module.replace('/', '-')}-imports`,
    comment: `${module} may import ${allowed.join(', ')}`,
    severity: 'error',
    from: { path: `^lib/${module}/`, ...(folders.length === 0 ? {} : { pathNot: `^lib/(${folders.join('|')})/` }) },
    to: { path: '^lib/', pathNot: `^lib/(${allowed.join('|')})(/|\\.ts$)` },
  };
});

// The layers of lib/kubeadm, from the bottom. Each may import only those before it.
const KUBEADM_LAYERS = [
  'facts',
  'props',
  'configuration',
  'runbooks',
  'hosts',
  'validation',
  'installer',
  'changes',
  'existing',
];

const kubeadmLayers = KUBEADM_LAYERS.map((layer, i) => {
  const allowed = KUBEADM_LAYERS.slice(0, i + 1);
  return {
    name: `kubeadm-${layer}-layer`,
    comment: `within kubeadm, ${layer} may import ${allowed.join(', ')}`,
    severity: 'error',
    from: { path: `^lib/kubeadm/${layer}/` },
    to: { path: '^lib/kubeadm/', pathNot: `^lib/kubeadm/(${allowed.join('|')})/` },
  };
});

// A folder that nobody has put into the table would have no rule. The command, its tools and the root may import everything.
const known = `^lib/((${Object.keys(MODULES).join('|')}|tools|cli)/|index\\.ts$)`;
const unknown = { path: '^lib/', pathNot: known };
const isNoModule = { comment: 'every folder of lib/ must be in the table of modules', severity: 'error' };

module.exports = {
  forbidden: [
    ...layers,
    ...kubeadmLayers,
    {
      name: 'kubeadm-file-without-layer',
      comment: 'only the class Kubeadm and the index are outside the layers',
      severity: 'error',
      from: {},
      to: { path: '^lib/kubeadm/', pathNot: `^lib/kubeadm/((${KUBEADM_LAYERS.join('|')})/|(kubeadm|index)\\.ts$)` },
    },
    { name: 'no-module-imports', ...isNoModule, from: unknown, to: {} },
    { name: 'no-module-is-imported', ...isNoModule, from: {}, to: unknown },
    { name: 'no-module-alone', ...isNoModule, from: { ...unknown, orphan: true }, to: {} },
    {
      name: 'nobody-imports-the-command',
      severity: 'error',
      from: { pathNot: '^lib/cli/' },
      to: { path: '^lib/cli/' },
    },
    {
      name: 'apply-knows-no-platform',
      comment: 'a platform reaches apply through its steps, PlatformRules and PlatformChecks',
      severity: 'error',
      from: { path: '^lib/tools/apply/' },
      to: { path: '^lib/(tools/)?(deckhouse|kubeadm|libvirt|terraform|yandex)/' },
    },
    {
      name: 'nobody-imports-the-root',
      severity: 'error',
      from: { pathNot: '^lib/(cli|tools)/' },
      to: { path: '^lib/index\\.ts$' },
    },
    {
      name: 'only-declared-packages',
      severity: 'error',
      from: { path: '^lib/' },
      to: {
        dependencyTypes: ['npm-dev', 'npm-no-pkg', 'npm-unknown'],
        pathNot: 'node_modules/(cdk8s|cdktf|constructs)/',
      },
    },
    {
      name: 'cdk8s-plus-is-never-loaded',
      severity: 'error',
      from: { path: '^lib/' },
      to: { path: 'node_modules/cdk8s-plus' },
    },
    {
      name: 'no-circular',
      comment:
        'no file imports itself over others, types as well: files of a circle can only be read and moved together',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    { name: 'not-unresolvable', severity: 'error', from: {}, to: { couldNotResolve: true } },
  ],
  options: {
    tsConfig: { fileName: 'tsconfig.json' },
    // Imports of types leave no trace in the output, but they tie files and modules to each other all the same.
    tsPreCompilationDeps: true,
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: { exportsFields: ['exports'], conditionNames: ['require', 'node', 'default'] },
  },
};
