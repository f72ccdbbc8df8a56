/** The size of the kubeadm program from `kvorum init`. test/package/init-command.test.ts compiles and runs all variants. */
import { execFileSync } from 'node:child_process';

import { ModuleKind, ScriptTarget, transpile } from 'typescript';

import { ClusterApp } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';

import { NEW_PROGRAM } from '../../lib/tools/scaffold/choices';
import { clusterProgram } from '../../lib/tools/scaffold/cluster-programs';
import { LOGIN_FILE } from '../../lib/topology/login';
import { found } from '../support/findings';

const program = clusterProgram({
  name: 'my-cluster',
  cluster: 'prod',
  distribution: 'kubeadm',
  release: NEW_PROGRAM.kubeadm,
  masters: 3,
  infrastructure: 'hosts',
  os: 'debian',
  ci: 'none',
  esm: false,
});

it('is formatted, and has at most 10 imported names and 26 lines of code below them', () => {
  const prettier = [require.resolve('prettier/bin/prettier.cjs'), '--stdin-filepath', __filename];
  expect(execFileSync(process.execPath, prettier, { input: program, encoding: 'utf8' })).toBe(program);
  const imports = /^import \{([^}]*)\} from .*$/gm;
  expect([...program.matchAll(imports)].flatMap(([, names]) => names!.split(',')).length).toBeLessThanOrEqual(10);
  const lines = program.replace(imports, '').split('\n');
  expect(lines.filter((line) => !/^\s*(?:$|\/\/|\/\*\*.*\*\/$)/.test(line)).length).toBeLessThanOrEqual(26);
});

it('is hardened, and has backups, a login, verified API servers, and a virtual IP on port 7445', () => {
  const exported = {} as { readonly cluster: (app: ClusterApp) => MultiMasterCluster };
  const code = transpile(program, { module: ModuleKind.CommonJS, target: ScriptTarget.ES2022 });
  new Function('exports', 'require', code)(exported, require);
  const app = ClusterApp.forTesting();
  const { endpoint } = exported.cluster(app);
  expect(endpoint).toMatchObject({ host: 'api.prod.internal', virtualIp: { address: '10.0.0.100', port: 7445 } });
  expect(found(app)).toEqual(['KV4522 prod/etcd-backup offCluster']);
  const files = app.render();
  const textOf = (ending: string) => files.find(({ path }) => path.endsWith(ending))?.text;
  expect(textOf('prod.k8s.yaml')).toContain('kind: CronJob');
  expect(textOf('master-0/install.sh')).toContain('PodSecurityConfiguration');
  expect(textOf('worker-0/haproxy.cfg')).toContain('verify required');
  expect(textOf(`prod/${LOGIN_FILE}`)).toContain('ops');
});
