/** Two clusters with one name and the same addresses. Their API servers and databases are real. */
import { copyFileSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { readSnapshot } from '../../../lib/tools/restore/read-snapshot';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { must } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { ToyProject } from './toy-project';

const LOCK = 'kvorum.lock.json';
const DATABASE = 'masters/192.0.2.1/var/lib/etcd/member/snap/db';
const DELETE_RECORD = '-n kube-system delete secrets --field-selector metadata.name!=d8-provider-cluster-configuration';
const SUCCESS = { code: 0, err: '' };
const failure = (text: string) => ({ code: 1, err: expect.stringContaining(text) });

interface Site {
  readonly server: ApiServer;
  readonly url: string;
  readonly identity: string;
  readonly database: string;
  readonly cloudFolder: string;
}

describeConformance("a cluster's identity", { judges: [...apiServerJudges, 'sops'] }, () => {
  const keys = newFolder();
  const projects: ToyProject[] = [];
  let production: Site;
  let staging: Site;

  async function admin(server: ApiServer, line: string, input?: object): Promise<string> {
    const verdict = await kubectl(server.kubeconfig, line.split(' '), JSON.stringify(input));
    expect(verdict).toMatchObject({ accepted: true });
    return verdict.stdout;
  }
  const values = () =>
    Promise.all(
      [production, staging].map(({ server }) => admin(server, 'get configmap one -o jsonpath={.data.value}')),
    );

  async function startSite(cloudFolder: string): Promise<Site> {
    const server = await ApiServer.start({ clientCa: join(keys, 'admin.crt') });
    const inSystem = (kind: string, name: string) => ({ kind, metadata: { name, namespace: 'kube-system' } });
    const items = [
      {
        kind: 'Node',
        metadata: { name: 'toy-master-0', labels: { 'node-role.kubernetes.io/control-plane': '' } },
        status: { addresses: [{ type: 'InternalIP', address: '192.0.2.1' }] },
      },
      {
        ...inSystem('ConfigMap', 'kube-root-ca.crt'),
        data: { 'ca.crt': readFileSync(join(server.folder, 'tls/apiserver.crt'), 'utf8') },
      },
      {
        ...inSystem('Secret', 'd8-provider-cluster-configuration'),
        stringData: { 'cloud-provider-cluster-configuration.yaml': `provider:\n  folderID: ${cloudFolder}\n` },
      },
    ].map((item) => ({ apiVersion: 'v1', ...item }));
    await admin(server, 'create -f -', { apiVersion: 'v1', kind: 'List', items });
    const identity = await admin(server, 'get namespace kube-system -o jsonpath={.metadata.uid}');
    const url = await admin(server, 'config view -o jsonpath={.clusters[0].cluster.server}');
    return { server, url, identity, database: join(server.folder, 'etcd/member/snap/db'), cloudFolder };
  }

  /** Makes a project's SSH lead to a site. */
  function routeSsh(toy: ToyProject, { server }: Site): void {
    const files = {
      'certificate-authority': join(server.folder, 'tls/apiserver.crt'),
      'client-certificate': join(keys, 'admin.crt'),
      'client-key': join(keys, 'admin.key'),
    };
    const lines = Object.entries(files).map(([key, file]) => `  ${key}-data: ${readFileSync(file, 'base64')}\n`);
    toy.write('admin.conf', lines.join(''));
  }

  /** A project that has to fetch its kubeconfig. */
  function newProject(site: Site): ToyProject {
    const toy = new ToyProject(site.server.kubeconfig);
    projects.push(toy);
    rmSync(toy.at('home/.kvorum/toy.conf'));
    toy.write('ssh', toy.read('ssh').replace('exec bash', '[[ $* != *admin.conf* ]] || exec cat admin.conf\n$&'));
    routeSsh(toy, site);
    return toy;
  }

  async function create(site: Site, { isInCloud = false, env = {} } = {}): Promise<ToyProject> {
    const toy = newProject(site);
    toy.on('create', `install -D ${site.database} ${DATABASE}`);
    toy.on('back-up', 'printf %s "$KVORUM_IDENTITY" > backed-up');
    if (isInCloud) {
      const fields = {
        'ClusterConfiguration cloud.prefix': { value: 'toy', change: 'refused' },
        'YandexClusterConfiguration provider.folderID': { value: site.cloudFolder, change: 'refused' },
      };
      toy.write('main.cjs', toy.read('main.cjs').replace('fields: {', `$& ...${JSON.stringify(fields)},`));
      toy.write('home/.kvorum/addresses/toy', 'toy-master-0 192.0.2.1\n');
    }
    expect(await toy.kvorum(`apply --yes --server ${site.url}`, env)).toMatchObject(SUCCESS);
    return toy;
  }

  beforeAll(async () => {
    const request =
      'req -x509 -newkey ed25519 -nodes -subj /O=system:masters/CN=admin -keyout admin.key -out admin.crt';
    await must('openssl', request.split(' '), { cwd: keys });
    [production, staging] = await Promise.all([startSite('production'), startSite('staging')]);
  });
  afterAll(async () => {
    await Promise.all([production, staging].map(({ server }) => server.stop()));
    removeFolder(keys);
  });
  afterEach(async () => {
    projects.splice(0).forEach((toy) => toy.remove());
    await Promise.all([production, staging].map(({ server }) => admin(server, DELETE_RECORD)));
  });

  test('is in its database', async () => {
    copyFileSync(production.database, join(keys, 'db'));
    expect((await readSnapshot(join(keys, 'db'))).identities).toEqual(new Set([production.identity]));
  });

  test('is read from the moved etcd folder of an existing kubeadm cluster', async () => {
    const toy = newProject(production);
    copyFileSync(join(__dirname, 'imported-program.cjs'), toy.at('main.cjs'));
    toy.edit({ maps: { imported: 'a' }, localEtcd: { dataDir: '/var/lib/moved' } });
    await toy.kvorum('apply --dry-run');
    toy.write(LOCK, toy.read('kvorum.out/toy/shape.json'));
    const applyWithDataOf = async ({ database }: Site) => {
      await must('install', ['-D', database, toy.at(DATABASE.replace('etcd', 'moved'))]);
      return toy.kvorum(`apply --yes --server ${production.url}`);
    };
    expect(await applyWithDataOf(staging)).toMatchObject(failure(`192.0.2.1 is ${staging.identity}`));
    expect((await applyWithDataOf(production)).out).toContain('consent for 1 imported object');
    expect(toy.read(LOCK)).toContain(production.identity);
  });

  test("keeps staging's change from production, on the machine that has created production", async () => {
    const [first, second] = await Promise.all([
      create(production, { isInCloud: true }),
      create(staging, { isInCloud: true }),
    ]);
    const kubeconfig = first.read('home/.kvorum/toy.conf');
    const env = { HOME: first.at('home'), MASTERS: first.at('masters') };
    first.write(
      'masters/192.0.2.1/etc/kubernetes/pki/ca.crt',
      readFileSync(join(production.server.folder, 'tls/apiserver.crt'), 'utf8'),
    );
    routeSsh(second, production);
    second.edit({ maps: { one: 'b' } });
    const apply = (more = {}) => second.kvorum(`apply --yes --server ${production.url}`, { ...env, ...more });
    expect(await apply({ KUBECONFIG: first.at('home/.kvorum/toy.conf') })).toMatchObject(
      failure(`its identity is ${production.identity}`),
    );

    // The lock, the cluster and the home folder, as an earlier release has left them.
    rmSync(first.at('home/.kvorum/owners'), { recursive: true });
    const withoutIdentity = (key: string, value: unknown) =>
      ['identity', 'revision'].includes(key) ? undefined : value;
    second.write(LOCK, JSON.stringify(JSON.parse(second.read(LOCK), withoutIdentity)));
    await admin(staging.server, DELETE_RECORD);
    expect(await apply()).toMatchObject(failure('its provider.folderID is production instead of staging'));
    expect(await values()).toEqual(['a', 'a']);

    expect(await apply({ KUBECONFIG: staging.server.kubeconfig })).toMatchObject(SUCCESS);
    expect([await values(), first.read('home/.kvorum/toy.conf')]).toEqual([['a', 'b'], kubeconfig]);
    expect(second.read(LOCK)).toContain(staging.identity);
  });

  test('gives the second cluster on a machine its own kubeconfig, and stops every command at the first', async () => {
    const first = await create(production);
    const kubeconfig = first.read('home/.kvorum/toy.conf');
    const env = { HOME: first.at('home') };
    const second = await create(staging, { env });
    const files = readdirSync(first.at('home/.kvorum')).filter((name) => /^toy\.\w{8}\.conf$/.test(name));
    expect([files.length, first.read('home/.kvorum/toy.conf')]).toEqual([1, kubeconfig]);
    expect([second.read('backed-up'), second.read('kvorum.out/toy/runbooks/identity.txt')]).toEqual([
      staging.identity,
      `identity ${staging.identity}\nmasters 192.0.2.1\n`,
    ]);
    expect((await second.kvorum(`kubeconfig --server ${staging.url}`, env)).out).toContain(files[0]);

    const other = failure(`its identity is ${production.identity}`);
    expect(await second.kvorum('diff', { KUBECONFIG: production.server.kubeconfig })).toMatchObject(other);
    expect(await second.kvorum('diff', { KUBECONFIG: staging.server.kubeconfig })).toMatchObject(SUCCESS);
    await admin(staging.server, 'create clusterrole reader --verb=get,list --resource=configmaps');
    await admin(staging.server, 'create clusterrolebinding reader --clusterrole=reader --user=kubernetes-admin');
    expect(await second.kvorum('diff', { KUBECONFIG: staging.server.kubeconfigOf('kubernetes-admin') })).toMatchObject({
      code: 0,
      err: expect.stringContaining('identity was not checked'),
    });

    routeSsh(second, production);
    expect(await second.kvorum(`kubeconfig --force --server ${production.url}`, env)).toMatchObject(other);
    copyFileSync(production.database, second.at(DATABASE));
    expect(await second.kvorum('apply --yes', { KUBECONFIG: staging.server.kubeconfig })).toMatchObject(
      failure(`that of the master 192.0.2.1 is ${production.identity}`),
    );
  });
});
