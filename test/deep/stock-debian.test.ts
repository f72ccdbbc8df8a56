/** apply.sh takes unmodified Debian hosts to a cluster in which Pods reach each other, a Service and DNS. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { ClusterSecrets, ContainerRuntime, KubernetesPrograms } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { initSecrets } from '../../lib/cli/secrets-init';
import { describeConformance, judge, shared } from '../judges/shared';
import { destroyHost, inLab, KNOWN_HOSTS, lab, SERVER, startLab, STOCK_LAB } from '../judges/stock-lab';
import { debianCluster } from '../kubeadm/debian-cluster';
import { newFolder, removeFolder } from '../support/folders';
import { stderrOf, tell } from '../support/stderr';

const HOSTS = { m1: 11, m2: 12, m3: 13, w1: 21 };
const NAMES = Object.keys(HOSTS);

jest.setTimeout(1_800_000);

describeConformance('a kubeadm cluster on stock Debian', STOCK_LAB, () => {
  const folder = newFolder();
  const secrets = join(folder, 'secrets');

  /** Writes the program, and returns the folder of its cluster. */
  function synth(name: string, props: Partial<KubeadmProps> = {}): string {
    const app = new ClusterApp({
      outdir: join(folder, name, 'dist'),
      kvorumOutdir: join(folder, name, 'out'),
      lock: false,
    });
    const mirrors = ['registry.k8s.io', 'ghcr.io', 'docker.io'].map((registry) => ({
      registry,
      mirror: `${SERVER}:5000`,
      plainHttp: true,
    }));
    debianCluster(app, {
      secrets: ClusterSecrets.fromDirectory(secrets),
      programs: KubernetesPrograms.release({ mirror: `http://${SERVER}/release` }),
      runtime: ContainerRuntime.containerdPackage({ mirrors }),
      ...props,
    });
    stderrOf(() => app.synth());
    return join(app.kvorumOutdir, 'lab');
  }

  let output: string;
  const apply = (...args: readonly string[]) => inLab(join(output, 'apply.sh'), ...args);
  const kubectl = (args: string) => lab('exec', 'm2', `kubectl --kubeconfig=/etc/kubernetes/admin.conf ${args}`);
  const onAll = (command: string) => Promise.all(NAMES.map((name) => lab('exec', name, command)));
  const hasTraffic = async () =>
    expect(await inLab('bash', shared('tools/stock-lab/check-traffic.sh'), 'm2')).toMatchObject({
      stdout: 'ok: 28 requests from 4 nodes\n',
    });

  beforeAll(async () => {
    initSecrets(secrets, 'ECDSA-P256');
    output = synth('first');
    await startLab(folder, HOSTS);
  });
  afterAll(async () => {
    await lab('down');
    removeFolder(folder);
  });

  it('shows the keys of new hosts, and trusts them only when told to', async () => {
    rmSync(KNOWN_HOSTS);
    const fingerprint = (await lab('exec', 'm3', 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub')).split(' ')[1]!;
    expect(await apply('--check')).toMatchObject({
      code: 1,
      stdout: expect.stringContaining(`m3 10.77.0.13 ssh-ed25519 ${fingerprint}`),
    });
    expect(await apply('--check', '--accept-host-keys')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('join: m1 m2 m3 w1'),
    });
  });

  it('stops at a host key that has changed', async () => {
    const known = readFileSync(KNOWN_HOSTS, 'utf8');
    const key = (await lab('exec', 'm1', 'cat /etc/ssh/ssh_host_ed25519_key.pub')).split(' ')[1]!;
    writeFileSync(KNOWN_HOSTS, `10.77.0.12 ssh-ed25519 ${key}\n`);
    const outcome = await apply('--accept-host-keys');
    writeFileSync(KNOWN_HOSTS, known);
    expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining('m2: its SSH host key has changed') });
  });

  it('reports the problems of all hosts before it changes anything', async () => {
    await lab('exec', 'm3', 'mkdir -p /var/lib/etcd/member');
    await lab(
      'exec',
      'w1',
      'systemd-run --quiet --unit=listener socat TCP-LISTEN:10250,fork /dev/null; until ss -Hlnt | grep -q :10250; do sleep 0.1; done',
    );
    const { code, stderr } = await apply();
    await lab('exec', 'm3', 'rm -r /var/lib/etcd');
    await lab('exec', 'w1', 'systemctl stop listener');
    expect([code, stderr]).toEqual([
      1,
      expect.stringMatching(/m3: .*\/var\/lib\/etcd\/member[^]*w1: port 10250 is in use[^]*cannot create the cluster/),
    ]);
    expect(await onAll('ls -d /etc/kvorum /usr/bin/containerd 2> /dev/null || true')).toEqual(['', '', '', '']);
  });

  it('does not install a binary with another checksum', async () => {
    const amd64 = { kubeadm: 'a'.repeat(64), kubelet: 'b'.repeat(64), kubectl: 'c'.repeat(64) };
    const other = synth('checksum', {
      programs: KubernetesPrograms.release({ mirror: `http://${SERVER}/release`, amd64 }),
    });
    const { code, stderr } = await inLab('sh', '-c', `ssh w1 sudo bash -s install < ${other}/hosts/w1/install.sh`);
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining(`kubeadm does not have the checksum sha256-${amd64.kubeadm}`),
    ]);
    expect(await lab('exec', 'w1', 'ls /usr/local/bin')).toBe('');
  });

  it('forms the cluster, although the first run is killed while it installs', async () => {
    const killed = `setsid ${output}/apply.sh & until ssh -n m1 pgrep -x dpkg; do sleep 0.2; done; kill -KILL -- -$!`;
    expect(await inLab('bash', '-c', `{ ${killed}; } > /dev/null 2>&1`)).toMatchObject({ code: 0 });
    await lab('exec', 'm1', 'pkill -KILL -x "dpkg|apt-get" || true');
    const { code, stdout, stderr } = await apply();
    tell(stdout);
    expect([code, stderr]).toEqual([0, '']);
    await hasTraffic();
  });

  it('spreads CoreDNS over two nodes', async () => {
    const nodes = await kubectl(
      `-n kube-system get pods -l k8s-app=kube-dns -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.spec.nodeName}} {{end}}{{end}}'`,
    );
    expect(new Set(nodes.trim().split(' ')).size).toBe(2);
  });

  it('changes and restarts nothing on a second run, and neither does the installer', async () => {
    const snapshot = () =>
      onAll(
        'find /etc /usr/local/bin -type f -printf "%p %T@\\n" | sort | sha256sum; systemctl show -p MainPID containerd kubelet haproxy',
      );
    const before = await snapshot();
    const { code, stdout } = await apply();
    tell(stdout);
    expect([code, stdout.includes('NOT applied')]).toEqual([0, false]);
    expect(await inLab('sh', '-c', `ssh m2 sudo bash -s install < ${output}/hosts/m2/install.sh`)).toMatchObject({
      code: 0,
      stdout: '',
    });
    expect(await snapshot()).toEqual(before);
  });

  it('lists what differs on members, and leaves it alone', async () => {
    const other = synth('kubelet', { phase: 'steady', kubelet: { maxPods: 50 } });
    const path = '/etc/kvorum/patches/kubeletconfiguration-settings+merge.json';
    expect(await inLab(join(other, 'apply.sh'), 'w1')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(`NOT applied:\n  ${path}\n`),
    });
    expect(await lab('exec', 'w1', `ls ${path} 2> /dev/null || true`)).toBe('');
  });

  it('keeps unattended upgrades away from the packages of the cluster', async () => {
    expect(await lab('exec', 'm1', 'unattended-upgrade --dry-run --debug 2>&1 | grep "Initial blacklist"')).toContain(
      'containerd$ runc$ haproxy$ keepalived$',
    );
  });

  it('status.sh finds nothing', async () => {
    expect(await inLab(join(output, 'runbooks/status.sh'))).toMatchObject({ code: 0 });
  });

  it('works after a power cut of all hosts', async () => {
    const restarts = () =>
      kubectl(`get pods -l app=echo -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}'`);
    for (const name of NAMES) await lab('reboot', name);
    const restarted = `until [ "$(kubectl --kubeconfig=/etc/kubernetes/admin.conf get pods -A --no-headers 2> /dev/null | grep -cE ' 1/1 +Running +[1-9]')" -ge 26 ]; do sleep 2; done`;
    await lab('exec', 'm2', restarted);
    expect((await restarts()).split(' ')).not.toContain('0');
    await hasTraffic();
  });

  it('replace-master.sh and apply.sh replace the first master', async () => {
    output = synth('steady', { phase: 'steady' });
    // The lab's etcd image lacks etcdutl, which the real one has.
    for (const name of ['m2', 'm3'])
      await inLab('sh', '-c', `ssh ${name} sudo install /dev/stdin /usr/local/bin/etcdutl < ${judge('etcdutl-3.6')}`);
    const kubeconfig = join(folder, 'admin.conf');
    writeFileSync(kubeconfig, await lab('exec', 'm2', 'cat /etc/kubernetes/admin.conf'));
    const command = `${judge('kubectl-1.34')} --kubeconfig=${kubeconfig} --server=https://10.77.0.100:8443`;
    const replace = (args: string) =>
      inLab(
        'sh',
        '-c',
        `cd ${folder} && echo m1 | HOME=${folder} KVORUM_KUBECTL='${command}' ${output}/runbooks/replace-master.sh --dead m1 ${args}`,
      );

    await destroyHost('m1', '10.77.0.11');
    expect(await replace('--until node')).toMatchObject({ code: 0, stderr: '' });
    await lab('up', 'm1=11');
    expect((await replace('--check')).stdout).toContain('apply.sh has not installed it yet');
    const [replaced, applied] = await Promise.all([replace(''), apply('m1')]);
    tell(replaced.stdout + applied.stdout);
    expect([replaced, applied]).toMatchObject([{ code: 0 }, { code: 0 }]);
    await hasTraffic();
  });
});
