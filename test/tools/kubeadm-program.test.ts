/** The size and the findings of the kubeadm program from `kvorum init`. test/package/init-command.test.ts compiles and runs all variants. */
import { execFileSync } from 'node:child_process';

import { ClusterApp } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';
import { KubernetesVersion } from 'kvorum/kubeadm';

import { supportsContainerd } from '../../lib/kubeadm/facts/containerd-support';
import type { Choices } from '../../lib/tools/scaffold/choices';
import { NEW_PROGRAM } from '../../lib/tools/scaffold/choices';
import { clusterProgram } from '../../lib/tools/scaffold/cluster-programs';
import { LOGIN_FILE } from '../../lib/topology/login';
import { evaluate } from '../support/evaluate';
import { found } from '../support/findings';

const USUAL: Choices = {
  name: 'my-cluster',
  cluster: 'prod',
  distribution: 'kubeadm',
  release: NEW_PROGRAM.kubeadm,
  masters: 3,
  infrastructure: 'hosts',
  os: 'debian',
  ci: 'none',
  esm: false,
};
const program = clusterProgram(USUAL);

function run(text: string) {
  const exported = evaluate<{ cluster: (app: ClusterApp) => MultiMasterCluster }>(text);
  const app = ClusterApp.forTesting();
  return { app, cluster: exported.cluster(app) };
}

it('is formatted, and has at most 11 imported names and 31 lines of code below them', () => {
  const prettier = [require.resolve('prettier/bin/prettier.cjs'), '--stdin-filepath', __filename];
  expect(execFileSync(process.execPath, prettier, { input: program, encoding: 'utf8' })).toBe(program);
  const imports = /^import \{([^}]*)\} from .*$/gm;
  expect([...program.matchAll(imports)].flatMap(([, names]) => names!.split(',')).length).toBeLessThanOrEqual(11);
  const lines = program.replace(imports, '').split('\n');
  expect(lines.filter((line) => !/^\s*(?:$|\/\/|\/\*\*.*\*\/$)/.test(line)).length).toBeLessThanOrEqual(31);
});

it('is hardened, and has backups, a login, verified API servers, and a virtual IP on port 7445', () => {
  const { app, cluster } = run(program);
  expect(cluster.endpoint).toMatchObject({
    host: 'api.prod.internal',
    virtualIp: { address: '10.0.0.100', port: 7445 },
  });
  const files = app.render();
  const textOf = (ending: string) => files.find(({ path }) => path.endsWith(ending))?.text;
  expect(textOf('prod.k8s.yaml')).toContain('kind: CronJob');
  expect(textOf('master-0/install.sh')).toContain('PodSecurityConfiguration');
  expect(textOf('worker-0/haproxy.cfg')).toContain('verify required');
  expect(textOf(`prod/${LOGIN_FILE}`)).toContain('ops');
});

it.each<Partial<Choices>>([
  {},
  { masters: 1 },
  { masters: 5, os: 'ubuntu' },
  { os: 'flatcar' },
  { infrastructure: 'libvirt' },
  { infrastructure: 'libvirt', os: 'flatcar' },
  { infrastructure: 'yandex' },
])('with %j, it asks only for a storage for backups', (choices) => {
  // A user does what the comment about quotas says.
  const text = clusterProgram({ ...USUAL, ...choices }).replace(/\/\/ .* (quotas: .*)\.$/m, '$1,');
  expect(found(run(text).app)).toEqual(['KV4522 prod/etcd-backup offCluster']);
});

it.each([
  ['1.31.4', '2.0.15'],
  ['1.34.3', '2.0.15'],
  ['1.35.4', '2.3.9'],
  ['1.36.3', '2.3.9'],
  ['1.37.2', '2.3.9'],
])('Kubernetes %s gets containerd %s', (release, version) => {
  expect(clusterProgram({ ...USUAL, release })).toContain(`containerd: { version: '${version}' }`);
});

it("Flatcar's containerd supports the Kubernetes version of its program", () => {
  expect(clusterProgram({ ...USUAL, os: 'flatcar' })).toContain("release: '4757.2.6'");
  // The containerd of that release.
  expect(supportsContainerd(KubernetesVersion.of(NEW_PROGRAM.kubeadm), '2.3.5')).toBe(true);
  expect(supportsContainerd(KubernetesVersion.of(NEW_PROGRAM.kubeadm), '2.1.5')).toBe(false);
});
