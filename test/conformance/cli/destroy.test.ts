/** The command's guards, with real mounts and the real kubeadm. It needs root. The journey "change" destroys a real cluster. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { Lock } from '../../../lib/changes/lock/lock';
import { cleanupScript } from '../../../lib/kubeadm/installer/destroy/host-scripts';
import { packRecord } from '../../../lib/tools/apply/record/applied-record';
import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { describeConformance, judge } from '../../judges/shared';
import { newFolder, pathsBelow, removeFolder } from '../../support/folders';
import { ToyProject } from './toy-project';

const HOSTS = { m1: 1, m2: 2, m3: 3, w1: 9 };
const NAMES = ['m1', 'm2', 'm3', 'w1'] as const;
type Name = (typeof NAMES)[number];
const [OURS, THEIRS] = ['1', '2'].map((digit) => `${digit.repeat(8)}-0000-0000-0000-000000000000`) as [string, string];
const DB = 'var/lib/etcd/member/snap/db';
const KUBELET_CONF = 'etc/kubernetes/kubelet.conf';
/** In the order in which they must stop. */
const UNITS = [
  'kvorum-renew.timer',
  'kubelet.service',
  'kvorum-join.service',
  'kvorum-renew.service',
  'haproxy.service',
];
const LOCK = 'kvorum.lock.json';

const KUBEADM_CONFIG = `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: { advertiseAddress: 192.0.2.1 }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
encryptionAlgorithm: ECDSA-P256
`;

// Both run in the host's folder.
const SYSTEMCTL = `#!/bin/bash
case $1 in
  list-unit-files) exec /usr/bin/systemctl --root="$PWD" "$@" ;;
  disable) if [ -e stuck ]; then echo "Job for $3 canceled." >&2 && exit 1; fi; echo "$3" >> stopped ;;
  reset-failed | daemon-reload | status | stop) ;;
  *) exit 64 ;;
esac`;
const KUBECTL = `#!/bin/bash
case $* in */services/kubernetes) cat api ;; */kube-system) cat namespace ;; *' nodes --output=name') cat nodes ;; *) exit 64 ;; esac`;

/** Boot commands that start a process in a Pod's cgroup. When it is told to stop, it adds the UID to a list of all hosts. */
const startPod = (uid: string): string => `grep -qsx ${uid} ../stopped-pods && return
read -r pid < <(exec bash -c 'trap "echo ${uid} >> ../stopped-pods; exit" TERM; echo $$; sleep infinity & wait')
echo 0::/kubepods.slice/kubepods-pod${uid.replaceAll('-', '_')}.slice > cgroup
mount --bind cgroup "/proc/$pid/cgroup"`;

/** Boot commands that start a process with the command line of a shim. If it is killed, its ID is added to a list. */
function startShim(id, { namespace = 'k8s.io', folder = '/run/containerd', program = 'sleep infinity' } = {}) {
  const line = `/usr/bin/containerd-shim-runc-v2 -namespace ${namespace} -id ${id} -address ${folder}/containerd.sock`;
  return `{ (trap '' TERM; exec -a '${line}' ${program}) || echo ${id} >> killed-shims; } &> /dev/null &`;
}

describeConformance('kvorum destroy', { judges: ['kubeadm-1.34', 'kubectl', 'sops', 'systemd-analyze'] }, () => {
  const secrets = newFolder();
  const env = { SECRETS: secrets, KVORUM_SSH: join(__dirname, 'isolated-host.sh') };
  let toy: ToyProject;
  let lock: string | undefined;
  const on = (host: Name, path = ''): string => `masters/192.0.2.${HOSTS[host]}/${path}`;
  const put = (host: Name, path: string, text = 'data'): void => toy.write(on(host, path), text);
  const has = (host: Name, path: string): boolean => existsSync(toy.at(on(host, path)));
  const remove = (host: Name, path = ''): void => rmSync(toy.at(on(host, path)), { recursive: true });
  const members = (): readonly string[] => NAMES.filter((host) => has(host, KUBELET_CONF));
  const secret = (path: string): string => readFileSync(join(secrets, path), 'utf8');
  const setIdentity = (host: Name, uid: string): void => put(host, DB, `\n\vkube-system\x12\0\x1a\0"\0*$${uid}`);
  const destroy = (options = '') => toy.kvorum(`destroy --confirm toy ${options}`.trim(), env);

  function install(host: Name): void {
    for (const path of ['run', 'var/log']) mkdirSync(toy.at(on(host, path)), { recursive: true });
    for (const place of ['kvorum', 'kubernetes']) put(host, `etc/${place}/pki/ca.crt`, secret('pki/ca.crt'));
    for (const path of [KUBELET_CONF, 'var/lib/kvorum/member']) put(host, path);
    for (const unit of [...UNITS, 'unrelated.service']) put(host, `etc/systemd/system/${unit}`, '[Unit]\n');
    put(host, 'usr/local/bin/systemctl', SYSTEMCTL);
    put(host, 'usr/local/bin/kubectl', KUBECTL);
    symlinkSync(judge('kubeadm-1.34'), toy.at(on(host, 'usr/local/bin/kubeadm')));
    put(host, 'api', '{"uid":"ours"}');
    if (host === 'w1') return;
    setIdentity(host, OURS);
    put(host, 'etc/kubernetes/admin.conf');
  }

  async function expectRejected(start: () => ReturnType<typeof destroy>, ...reasons: readonly string[]): Promise<void> {
    const before = [members(), toy.read(LOCK)];
    const { code, err } = await start();
    for (const reason of reasons) expect(err).toContain(reason);
    expect(code).not.toBe(0);
    expect([members(), toy.read(LOCK)]).toEqual(before);
    expect(NAMES.filter((host) => has(host, 'stopped'))).toEqual([]);
  }

  async function adopt(): Promise<string> {
    await toy.kvorum('apply --dry-run', env);
    await toy.kvorum('accept --adopt', env);
    const adopted = JSON.parse(toy.read(LOCK));
    adopted.clusters.toy.identity = OURS;
    return JSON.stringify(adopted);
  }

  beforeAll(() => initSecrets(secrets, 'ECDSA-P256'));
  afterAll(() => removeFolder(secrets));
  beforeEach(async () => {
    toy = new ToyProject('/dev/null');
    copyFileSync(join(__dirname, 'restore-program.cjs'), toy.at('main.cjs'));
    NAMES.forEach(install);
    toy.write(LOCK, (lock ??= await adopt()));
  });
  afterEach(() => toy.remove());

  test("needs the cluster's name", async () => {
    await expectRejected(() => toy.kvorum('destroy --yes', env, 'toy\n'), '--yes is not enough');
    await expectRejected(() => toy.kvorum('destroy --confirm prod', env), 'but the cluster is toy');
    put('m1', 'nodes', 'node/m1\nnode/forgotten\n');
    expect((await destroy('--dry-run')).out).toMatch(/- m1 \(192.0.2.1\) +etcd data[^]*stay:[^]*the node forgotten/);
    expect([members(), toy.ran()]).toEqual([NAMES, []]);
  });

  test('stops at the lock of a newer release', async () => {
    toy.write(LOCK, JSON.stringify({ ...JSON.parse(toy.read(LOCK)), writer: '10.0.0' }));
    await expectRejected(destroy, 'kvorum 10.0.0', 'npm install');
    expect(await destroy('--dry-run --allow-downgrade')).toMatchObject({ code: 0 });
  });

  test('removes the cluster, but no backup, no original of a system file, and nothing behind a mount or a link', async () => {
    const kept = [
      'volume/data',
      'var/lib/kubelet/credential-provider.yaml',
      'var/lib/kubelet/plugins/driver/volume',
      'var/lib/kvorum/originals/etc/motd',
      'var/lib/etcd/backups/snapshot.db',
      'etc/kubernetes/backups/etcd-20260101T000000Z/snapshot.db',
      'etc/cni/net.d/87-podman.conflist',
    ];
    const gone = [
      'var/lib/kubelet/pods/1/volumes/empty-dir/file',
      'etc/cni/net.d/10-flannel.conflist',
      'etc/systemd/system/kvorum-join.service',
    ];
    for (const path of [...kept, ...gone]) put('m1', path);
    put('m1', 'etc/hosts', '127.0.0.1 localhost\n127.0.0.1 api.toy.internal # kvorum\n');
    symlinkSync(toy.at(on('m1', 'volume')), toy.at(on('m1', 'etc/kubernetes/link')));
    put(
      'm1',
      'boot',
      `mount --bind /var/lib/etcd /var/lib/etcd
      for path in /var/lib/kubelet/pods/1/volumes/local '/etc/kubernetes/pki/disk 1' /var/lib/etcd/part-1/disk; do mount --mkdir --bind volume "$path"; done`,
    );
    toy.write('kvorum.out/toy/runbooks/replace-master.journal', 'format 1\n');

    const { code, out } = await destroy();
    expect([code, toy.ran(), members()]).toEqual([0, ['back-up'], []]);
    expect(out).toContain('m1: /etc/kubernetes/pki/disk 1 is a mount point');
    // No runtime answers there, and kubeadm still exits with 0.
    expect(out).toContain('warning: m1: the container runtime may still list');
    expect([...kept, ...gone, DB, 'etc/kvorum', 'var/lib/kubelet/pods/1'].filter((path) => has('m1', path))).toEqual(
      kept,
    );
    expect(toy.read(on('m1', 'etc/hosts'))).toBe('127.0.0.1 localhost\n');
    expect(toy.read(on('w1', 'stopped'))).toBe(`${UNITS.join('\n')}\n`);
    expect(JSON.parse(toy.read(LOCK)).clusters).toEqual({});
    expect(toy.read('kvorum.out/toy/runbooks/replace-master.journal.destroyed')).toBe('format 1\n');
  });

  test('deletes what kubeadm, the runbooks and the program have written, and names the files that it keeps', async () => {
    const root = toy.at(on('m1', 'etc/kubernetes'));
    rmSync(join(root, 'pki'), { recursive: true });
    remove('m1', 'etc/kubernetes/admin.conf');
    remove('m1', KUBELET_CONF);
    cpSync(join(secrets, 'pki'), join(root, 'pki'), { recursive: true });
    put('m1', 'kubeadm.yaml', KUBEADM_CONFIG);
    const phases = `for phase in {certs,kubeconfig,control-plane}' all' 'etcd local'; do /usr/local/bin/kubeadm init phase $phase --config kubeadm.yaml || exit; done`;
    execFileSync(env.KVORUM_SSH, ['192.0.2.1', phases], {
      env: { ...process.env, MASTERS: toy.at('masters') },
      stdio: 'pipe',
    });
    expect(pathsBelow(root)).toEqual(expect.arrayContaining(['super-admin.conf', 'pki/etcd/peer.key']));

    const ours = [
      'installed.csv',
      'ignited/tokens.csv',
      'encryption/config.yaml.part',
      'kept-files/etc/kubernetes/super-admin.conf',
      'tmp/kubeadm-backup-etcd-1/db',
    ];
    const theirs = ['cloud.conf', 'ignited/notes', 'manifests/own.yaml', 'pki/webhook.key'];
    for (const path of [...ours, ...theirs]) put('m1', `etc/kubernetes/${path}`);
    put('m1', 'etc/kubernetes/pki/webhook.key', secret('pki/sa.key'));
    put('m1', 'var/lib/kvorum/installed-files', '/etc/kubernetes/installed.csv\n');
    const machines =
      '"machines":{"/etc/kubernetes/ignited":"0123456789ab","/etc/kubernetes/ignited/tokens.csv":"0123456789ab",';
    toy.write(LOCK, toy.read(LOCK).replace('"machines":{', machines));

    const { code, out } = await destroy();
    expect([code, pathsBelow(root)]).toEqual([0, theirs]);
    expect(out).toContain('note: m1: /etc/kubernetes/cloud.conf stays');
    expect(out).toContain('warning: m1: /etc/kubernetes/manifests/own.yaml stays. Move it');
    expect(out).toContain('warning: m1: /etc/kubernetes/pki/webhook.key stays, and has a key');
    expect(out).toMatch(/These stay:[^]*off-cluster backups[^]*toy is destroyed/);
  });

  test('names the file that blocks updates, and etcd data that was set aside', async () => {
    const paths = ['etc/apt/apt.conf.d/52kvorum-unattended-upgrades', 'var/lib/etcd-old/1/snap/db'];
    for (const path of paths) put('m1', path);
    expect((await destroy()).out.match(/note: .* stays/g)).toEqual([
      'note: m1: /var/lib/etcd-old stays',
      `note: m1: /${paths[0]} stays`,
    ]);
  });

  test("a single host's cleanup keeps its etcd data, volumes and backups, while a runbook has its lock", () => {
    const services = ['haproxy', 'keepalived'].map((name) => ({
      host: 'm2',
      unit: `${name}.service`,
      files: [`/etc/${name}.cfg`],
    }));
    const input = cleanupScript({ binaries: '/usr/local/bin', criSocket: 'unix:///run/none.sock' }, services);
    const options = { input, env: { ...process.env, MASTERS: toy.at('masters') }, stdio: 'pipe' } as const;
    const clean = () => execFileSync(env.KVORUM_SSH, ['192.0.2.1', 'bash -s'], options);
    const kept = [
      'volume/data',
      'var/lib/kvorum/pinned-images',
      'var/lib/kvorum/accounts/deploy',
      'var/lib/kvorum/backups/etcd-20260101T000000Z/snapshot.db',
    ];
    const gone = ['etc/kvorum/pki/ca.key', 'etc/kubernetes/pki/ca.key', 'var/lib/etcd/replaced-1/snap/db'];
    for (const path of [...kept, ...gone]) put('m1', path);
    put('m1', 'etc/systemd/system/keepalived.service', '[Unit]\n');
    put('m1', 'var/lib/kvorum/installed-files', '/etc/haproxy.cfg\n');
    put(
      'm1',
      'boot',
      'mount --mkdir --bind volume /var/lib/kubelet/pods/1/volumes/local; exec 5> /run/kvorum.lock; flock 5',
    );

    clean();
    expect(toy.read(on('m1', 'stopped'))).toBe(`${UNITS.join('\n')}\n`);
    clean();
    const others = [DB, KUBELET_CONF, 'etc/kvorum', 'var/lib/kvorum/member'];
    expect([...kept, ...gone, ...others].filter((path) => has('m1', path))).toEqual(kept);
    const aside = pathsBelow(toy.at(on('m1', 'var/lib/etcd-old'))).map((path) => path.replace(/^\d+-/, ''));
    expect(aside).toEqual(['member/snap/db', 'replaced-1/snap/db']);
  });

  test('stops if the lock or an unfinished creation has none of the masters of the program', async () => {
    toy.write('main.cjs', toy.read('main.cjs').replace('192.0.2.${i}', '192.0.2.5${i}'));
    await expectRejected(destroy, 'has the masters 192.0.2.1, ', 'The lock may belong to another project');
    toy.write('kvorum.out/toy/apply.creation', packRecord(Lock.read(toy.at(LOCK))!.cluster('toy')!));
    rmSync(toy.at(LOCK));
    await expectRejected(destroy, 'apply.creation has the masters 192.0.2.1, ');
  });

  test('stops if a synth for another cluster replaces its output meanwhile', async () => {
    toy.on('back-up', 'echo masters 192.0.2.51 > kvorum.out/toy/runbooks/identity.txt');
    await expectRejected(destroy, 'with the files for the masters 192.0.2.51');
  });

  test('does not call skipped hosts empty or destroyed', async () => {
    const { code, out } = await destroy(NAMES.map((name) => `--skip-host ${name}`).join(' '));
    expect([code, members()]).toEqual([0, NAMES]);
    expect(out).toMatch(/none was checked[^]*may still run it[^]*m1 \(192.0.2.1\), which was skipped/);
    expect(out).not.toMatch(/is destroyed|Nothing of/);
  });

  test("stops a master's Pod that has a network volume before the worker's Pod that may serve it", async () => {
    put('m1', 'var/lib/kubelet/pods/nfs-client/volumes/kubernetes.io~nfs/data/file');
    put('m1', 'boot', startPod('nfs-client'));
    put('w1', 'var/lib/kubelet/pods/nfs-server/volumes/kubernetes.io~empty-dir/cache/file');
    put('w1', 'boot', startPod('nfs-server'));
    expect([(await destroy()).code, toy.read('masters/stopped-pods')]).toEqual([0, 'nfs-client\nnfs-server\n']);
  });

  test('ends a shim that containerd has lost, but none that has a container or another owner', async () => {
    const shims = [
      startShim('lost'),
      startShim('busy', { program: "bash -c 'sleep infinity & wait'" }),
      startShim('docker', { namespace: 'moby' }),
      startShim('k3s', { folder: '/run/k3s/containerd' }),
    ];
    put('w1', 'boot', [...shims, `until [ "$(pgrep -cx sleep)" = ${shims.length} ]; do :; done`].join('\n'));
    expect([(await destroy()).code, toy.read(on('w1', 'killed-shims'))]).toEqual([0, 'lost\n']);
  });

  test('reports every host of another cluster, also of one with the same keys', async () => {
    put('m1', 'etc/kubernetes/pki/ca.crt', secret('pki/etcd/ca.crt'));
    setIdentity('m2', THEIRS);
    remove('m3', 'etc/kvorum');
    put('w1', 'api', '{"uid":"theirs"}');
    await expectRejected(
      destroy,
      'with another CA',
      `its identity is ${THEIRS}`,
      'has not installed it',
      'not the cluster of these masters',
    );
  });

  test('reports a node with another name, data without a CA, and a running runbook', async () => {
    const request = 'req -x509 -newkey ed25519 -nodes -keyout /dev/null -subj /CN=system:node:w7'.split(' ');
    put(
      'w1',
      'var/lib/kubelet/pki/kubelet-client-current.pem',
      execFileSync('openssl', request, { stdio: 'pipe' }).toString(),
    );
    for (const place of ['kvorum', 'kubernetes']) remove('m1', `etc/${place}/pki`);
    put('m2', 'run/kvorum.lock', '7 laptop replace-master');
    put('m2', 'boot', 'exec 5< /run/kvorum.lock; flock --shared 5');
    await expectRejected(destroy, 'as the node w7', "but not this cluster's CA", '7 laptop replace-master');
  });

  test('without an etcd member, takes the identity from the API', async () => {
    remove('m1', 'var/lib/etcd');
    put('m1', 'namespace', `{"uid":"${THEIRS}"}`);
    await expectRejected(destroy, `its identity is ${THEIRS}`);
  });

  test('needs no second backup of a cluster that it has stopped', async () => {
    for (const host of NAMES) put(host, 'var/lib/kvorum/destroying');
    expect((await destroy('--dry-run')).out).toContain('Take a last backup');
    for (const host of NAMES) remove(host, 'api');
    expect([(await destroy()).code, toy.ran(), members()]).toEqual([0, [], []]);
  });

  test('checks the hosts again after the backup', async () => {
    toy.on('back-up', `echo '{"uid":"theirs"}' > ${on('w1', 'api')}`);
    await expectRejected(destroy, 'not the cluster of these masters');
  });

  test('a lost host and a failed backup each need their own consent', async () => {
    remove('m3');
    toy.on('back-up', 'exit 10');
    await expectRejected(
      () => destroy('--without-backup'),
      'No route to host. To leave it as it is, add --skip-host m3',
    );
    await expectRejected(() => destroy('--yes --skip-host m3'), '--skip-host m3 --without-backup');
    expect((await destroy('--skip-host m3 --skip-host 192.0.2.9 --without-backup')).code).toBe(0);
    expect(members()).toEqual(['w1']);
  });

  test('keeps the masters and the lock if a worker fails, and continues later', async () => {
    put('w1', 'stuck');
    await expectRejected(destroy, 'w1: cannot stop kvorum-renew.timer: Job for', 'npx kvorum destroy --confirm toy');
    remove('w1', 'stuck');
    expect([(await destroy()).code, members()]).toEqual([0, []]);
  });

  test('needs the address to skip a host that is moving', async () => {
    toy.write('main.cjs', toy.read('main.cjs').replace('192.0.2.9', '192.0.2.8'));
    await expectRejected(() => destroy('--skip-host w1'), 'w1 has two addresses; name one: 192.0.2.9, 192.0.2.8');
    expect([(await destroy('--skip-host 192.0.2.8')).code, members()]).toEqual([0, []]);
  });

  test('clears a host of a failed creation that has since left the program', async () => {
    toy.write('kvorum.out/toy/apply.creation', packRecord(Lock.read(toy.at(LOCK))!.cluster('toy')!));
    rmSync(toy.at(LOCK));
    put('m1', 'var/lib/kvorum/creating');
    toy.write('main.cjs', toy.read('main.cjs').replace(/workers: .*/, ''));
    expect([(await destroy()).code, members()]).toEqual([0, []]);
  });

  test('without a lock entry, clears only a creation that has not finished', async () => {
    rmSync(toy.at(LOCK));
    toy.write('kvorum.out/toy/apply.journal', 'format 1\ntodo create\n');
    await expectRejected(destroy, 'the masters have a complete cluster');
    put('m1', 'var/lib/kvorum/creating');
    for (const path of ['etc/kvorum/pki', 'etc/kubernetes']) remove('w1', path);
    expect([(await destroy()).code, members(), has('w1', 'stopped')]).toEqual([0, [], false]);
    expect([toy.read(LOCK), toy.read('kvorum.out/toy/apply.journal')]).toEqual(['', '']);
  });
});
