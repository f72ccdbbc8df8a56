/** `kvorum apply` for a cluster that only a jump host reaches, with the real ssh, sshd, kubectl and API server. */
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { dirname, join } from 'node:path';

import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import type { Outcome } from '../../judges/run';
import { must, run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { checkout } from '../../package/built';
import { newFolder, removeFolder } from '../../support/folders';
import { ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const LOGIN = { user: 'ops', keyFile: '~/my key', jumpHost: 'ops@10.0.0.4' };
/** The master has its own directories. */
const HOST_SHELL = `#!/bin/bash
export master=\${0%/*}/masters/192.0.2.1
exec unshare --mount bash -c 'for folder in var/lib run etc; do mount --bind "$master/$folder" "/$folder"; done && exec sh -c "$1"' - "$1"
`;

describeConformance('kvorum apply behind a jump host', { judges: [...apiServerJudges, 'ssh', 'sshd'] }, () => {
  const keys = newFolder();
  const socket = join(keys, 'api');
  let cluster: ToyCluster;
  let toy: ToyProject;
  const relay = createServer((client) => {
    const port = /https:\/\/127[\d.]+:(\d+)/.exec(readFileSync(cluster.server.kubeconfig, 'utf8'))![1];
    const server = connect(Number(port), '127.0.0.1');
    client.on('error', () => server.destroy()).pipe(server);
    server.on('error', () => client.destroy()).pipe(client);
  });

  beforeAll(async () => {
    const request =
      'req -x509 -newkey ed25519 -nodes -subj /O=system:masters/CN=admin -keyout admin.key -out admin.crt';
    await must('openssl', request.split(' '), { cwd: keys });
    cluster = await ToyCluster.start({ clientCa: join(keys, 'admin.crt') });
    await cluster.admin('-n kube-system delete configmap kube-root-ca.crt');
    await once(relay.listen(socket), 'listening');
    toy = cluster.checkout();
    rmSync(toy.at('home/.kvorum/toy.conf'));
    toy.write('host-shell', HOST_SHELL);
    for (const folder of ['var/lib', 'etc']) toy.write(`masters/192.0.2.1/${folder}/empty`, '');
    const files = {
      'certificate-authority': join(cluster.server.folder, 'tls/apiserver.crt'),
      'client-certificate': join(keys, 'admin.crt'),
      'client-key': join(keys, 'admin.key'),
    };
    const lines = Object.entries(files).map(([key, file]) => `  ${key}-data: ${readFileSync(file, 'base64')}\n`);
    toy.write('admin.conf', lines.join(''));
    toy.on('create', 'install -D admin.conf masters/192.0.2.1/etc/kubernetes/admin.conf');
    toy.on('status', 'kubectl get configmap one');
  });
  afterAll(async () => {
    relay.close();
    await cluster.stop();
    removeFolder(keys);
  });

  function apply(variables: object = {}, seconds = 1): Promise<Outcome> {
    const network = [join(__dirname, '../runbooks/ssh-network.sh'), judge('sshd')];
    const command = [process.execPath, join(checkout, 'build/cli/main.js'), 'apply', '--yes', '--wait', `${seconds}`];
    const env = {
      PATH: [dirname(judge('kubectl')), dirname(process.execPath), process.env.PATH].join(':'),
      HOME: toy.at('home'),
      HOST_SHELL: toy.at('host-shell'),
      ...variables,
    };
    return run('bash', [...network, join(__dirname, 'behind-jump-host.sh'), socket, ...command], {
      cwd: toy.folder,
      env,
    });
  }

  test('creates the cluster through a tunnel, which ends with it and is not in the kubeconfig', async () => {
    toy.edit({ login: LOGIN });
    const { code, stdout, stderr } = await apply();
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain("To use it from the jump host's network");
    expect(await cluster.maps()).toEqual({ one: 'a' });
    expect(toy.read('home/.kvorum/toy.conf')).toContain('server: https://192.0.2.1:6443');
    expect(toy.read('home/.kvorum/toy.conf')).not.toContain('proxy');
  });

  test("changes it with the operator's KUBECONFIG", async () => {
    toy.edit({ maps: { one: 'b' } });
    expect(await apply({ KUBECONFIG: toy.at('home/.kvorum/toy.conf') })).toMatchObject({ code: 0, stderr: '' });
    expect(await cluster.maps()).toEqual({ one: 'b' });
  });

  test('opens the tunnel again if it breaks', async () => {
    toy.edit({ maps: { one: 'c' } });
    // All processes here are those of the test's own PID namespace.
    toy.on(
      'status',
      `[ -e broken ] || { touch broken; kill "$(pgrep -f '^ssh -N -M')"; sleep 1; }; kubectl get configmap one`,
    );
    expect(await apply({}, 60)).toMatchObject({ code: 0, stderr: '' });
    toy.on('status', 'kubectl get configmap one');
  });

  test("keeps a kubeconfig that names the operator's own tunnel", async () => {
    const own = toy.read('home/.kvorum/toy.conf').replace('192.0.2.1:6443', '127.0.0.1:16443');
    toy.write('home/.kvorum/toy.conf', own);
    toy.edit({ maps: { one: 'b' } });
    expect(await apply({ OWN_TUNNEL: '16443' })).toMatchObject({ code: 0, stderr: '' });
    expect(toy.read('home/.kvorum/toy.conf')).toBe(own);
  });

  test('reports a jump host that rejects the login', async () => {
    toy.edit({ maps: { one: 'c' }, login: { ...LOGIN, jumpHost: 'other@10.0.0.4' } });
    const { code, stderr } = await apply();
    expect([code, await cluster.maps()]).toEqual([1, { one: 'b' }]);
    expect(stderr).toMatch(/cannot open a tunnel through the jump host: .*Permission denied/);
  });
});
