/** The functions that apply.sh runs on hosts, on a host that is a folder, with stubs for systemd and kubeadm. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { ClusterApp } from 'kvorum';

import { RESTORED_LABELS } from '../../../lib/kubeadm/facts/node-labels';
import { skipWithout } from '../../judges/shared';
import { freshFolder, newFolder, removeFolder } from '../../support/folders';
import { debianCluster } from '../debian-cluster';

skipWithout({ linux: true });

const root = freshFolder();
const output = newFolder();

beforeAll(() => {
  const app = ClusterApp.forTesting({ kvorumOutdir: output });
  debianCluster(app);
  app.synth();
});
afterAll(() => removeFolder(output));

function put(path: string, text = ''): void {
  mkdirSync(dirname(join(root(), path)), { recursive: true });
  writeFileSync(join(root(), path), text, { mode: 0o755 });
}
const stub = (name: string, lines: string) =>
  put(`bin/${name}`, `#!/bin/bash\necho "${name} $*" >> ${root()}/calls\n${lines}\n`);
const calls = () => readFileSync(join(root(), 'calls'), 'utf8');

function run(name: string, ...args: readonly string[]) {
  const [definition] = new RegExp(`^${name}\\(\\) \\{\\n[^]*?^\\}`, 'm').exec(
    readFileSync(join(output, 'lab/apply.sh'), 'utf8'),
  )!;
  const script = [`set -euo pipefail; ${definition}`, `${name} "$@"`].join('\n');
  const inRoot = (text: string) => text.replace(/\/(?:etc|var|run\/flannel)\//g, (path) => `${root()}${path}`);
  const env = { PATH: `${root()}/bin:${process.env.PATH}`, BASH_ENV: join(root(), 'fake-clock') };
  return spawnSync('bash', ['--norc', '-c', inRoot(script), name, ...args.map(inRoot)], { env, encoding: 'utf8' });
}

describe("a host's state", () => {
  const [BEGUN, MEMBER] = ['var/lib/kvorum/begun-join', 'var/lib/kvorum/member'];
  const CA = 'etc/kubernetes/pki/ca.crt';

  it.each([
    ['a member after `kubeadm reset`', [BEGUN, MEMBER], 'reset yes, state empty'],
    ['one that has got its CA back', [MEMBER, CA], 'reset yes, state empty'],
    ['a failed join after `kubeadm reset`', [BEGUN], 'reset yes, state empty'],
    ['a join that has just begun', [BEGUN, CA], 'ca, state joining'],
    ['a member that has lost /etc/kubernetes', [MEMBER, 'var/lib/kubelet/config.yaml'], 'ca, state member'],
    ['a member that has lost /var/lib/kubelet', [MEMBER, 'etc/kubernetes/kubelet.conf'], 'ca, state member'],
    ['a master that has only its etcd data', [MEMBER, 'var/lib/etcd/member/snap/db'], 'ca, state member'],
    ['a new host', [], 'state empty'],
  ])('of %s', (_, files, facts) => {
    for (const path of ['etc/kvorum/pki/ca.crt', ...files]) put(path);
    for (const name of ['cloud-init', 'kubeadm', 'kubelet', 'kubectl']) stub(name, '');
    const { stdout } = run('inspect_host', 'true', '60');
    expect(stdout.match(/^(?:(?:reset|state) .*|ca\b)/gm)!.join(', ')).toBe(facts);
  });

  it('is forgotten without an installer, but its machine config stays', () => {
    const files = [BEGUN, MEMBER, 'run/flannel/subnet.env', 'etc/kvorum/pki/ca.crt'];
    for (const path of files) put(path);
    stub('ip', '');
    expect(run('forget_membership')).toMatchObject({ status: 0, stderr: '' });
    expect([...files, CA].filter((path) => existsSync(join(root(), path)))).toEqual(['etc/kvorum/pki/ca.crt', CA]);
    expect(calls()).toContain('ip link delete cni0');
  });
});

describe('a join', () => {
  const JOURNAL = `printf '%s\\n' 'E1230 10:15:02.123456    812 checks.go:35] no answer' '[preflight] Some fatal errors occurred:' '[ERROR ImagePull]: 403 Forbidden' 'To see the stack trace, use --v=5' \\
    'kvorum-join.service: Main process exited, code=exited, status=1/FAILURE' 'an earlier attempt did not finish: resuming it'`;
  /** The host becomes a member when systemd is asked for the second time. */
  const systemd = (state: string) =>
    stub(
      'systemctl',
      `[ $1 = show ] || exit 0; echo '${state}'; [ ! -e ${root()}/asked ] || touch ${root()}/var/lib/kvorum/member; touch ${root()}/asked`,
    );

  beforeEach(() => {
    for (const path of ['var/lib/kvorum/other', 'etc/kvorum/discovery.conf', 'etc/systemd/system/kvorum-join.service'])
      put(path);
    stub('journalctl', JOURNAL);
  });

  it.each(['NRestarts=0\nSubState=auto-restart', 'NRestarts=1\nSubState=start'])(
    "shows kubeadm's error once: %j",
    (state) => {
      systemd(state);
      expect(run('join_cluster', '900', 'a kubeconfig')).toMatchObject({
        status: 0,
        stdout: expect.stringMatching(
          /^kubeadm has failed.*\n {2}checks.go:35] no answer\n {2}\[preflight].*\n {2}\[ERROR ImagePull]: 403 Forbidden\n$/,
        ),
      });
    },
  );

  it('is silent while the first attempt runs, and removes the token afterwards', () => {
    systemd('NRestarts=0\nSubState=start');
    expect(run('join_cluster', '900', 'a kubeconfig')).toMatchObject({ status: 0, stdout: '' });
    expect(calls()).toContain('systemctl enable --quiet --now --no-block kvorum-join.service');
    expect(existsSync(join(root(), 'etc/kvorum/discovery.conf'))).toBe(false);
  });

  it("shows the kubelet's last error once, while kubeadm is still waiting", () => {
    stub('systemctl', '');
    stub('journalctl', `echo 'E1230 10:15:02.123456 812 a.go:35] cannot create certificate signing request'`);
    put('fake-clock', `unset SECONDS; SECONDS=0; sleep() { SECONDS=$((SECONDS + 20)); }`);
    expect(run('join_cluster', '130', '').stdout.match(/^it is still.*/gm)).toEqual([
      'it is still joining; the last error of the kubelet: cannot create certificate signing request',
    ]);
  });

  it('returns 124 when the time is up', () => {
    stub('systemctl', '');
    expect(run('join_cluster', '0', '')).toMatchObject({
      status: 124,
      stderr: expect.stringContaining('keeps trying'),
    });
  });
});

describe("the cluster's resolver path", () => {
  function unset(path: string): string {
    const config = `data:\n  kubelet: |\n    kind: KubeletConfiguration\n    resolvConf: ${path}\n`;
    stub('kubectl', `if [[ $* = *' get '* ]]; then printf '${config}'; else cat >> ${root()}/calls; fi`);
    expect(run('unset_resolver_path')).toMatchObject({ status: 0, stderr: '' });
    return calls();
  }

  it('is removed if it is that of systemd-resolved', () => {
    expect(unset('/run/systemd/resolve/resolv.conf')).toMatch(/ replace .*\ndata:[^]*KubeletConfiguration\n$/);
  });

  it('stays if it is another', () => {
    expect(unset('/run/resolv.conf')).not.toContain('replace');
  });
});

describe('an update', () => {
  const SWAP = '/etc/kvorum/patches/kubeletconfiguration-os+merge.json';

  function finish(items: readonly string[], started = 1000) {
    put('var/lib/kvorum/updating', items.map((item) => `${root()}${item}\n`).join(''));
    stub('systemctl', `[[ $* != *--timestamp=unix* ]] || echo @${started}`);
    stub('kubectl', 'date -u +%FT%T.000000Z');
    for (const name of ['kubeadm', 'ctr', 'journalctl']) stub(name, '');
    return run('finish_update', '0', 'w1', '10.77.0.21', SWAP, ...RESTORED_LABELS);
  }

  it('gives the kubelet the swap setting for its next start', () => {
    expect(finish([SWAP, '/etc/hosts']).status).toBe(0);
    expect(calls()).toContain('kubeadm upgrade node phase kubelet-config');
    expect(calls()).not.toContain('restart');
  });

  it('restarts the kubelet for other settings', () => {
    expect(finish([SWAP, '/etc/kvorum/patches/kubeletconfiguration-settings+merge.json']).status).toBe(0);
    expect(calls()).toContain('systemctl restart kubelet.service');
  });

  const [ZONE, REGION] = RESTORED_LABELS;
  it.each([
    ['a changed zone', `--node-labels=${ZONE}=a `, `${ZONE}=b`, ''],
    ['a removed zone', `--node-labels=tier=gold,${ZONE}=a `, undefined, '--node-labels=tier=gold '],
    ['a zone that comes first', `--node-labels=${ZONE}=a,tier=gold `, `${ZONE}=ab`, '--node-labels=tier=gold '],
    ['the same zone', `--node-labels=${ZONE}=a `, `${ZONE}=a`, `--node-labels=${ZONE}=a `],
    ["the operator's region", `--node-labels=${REGION}=r,${ZONE}=a `, undefined, `--node-labels=${REGION}=r `],
  ])('lets the kubelet restore no label that has left the program: %s', (_, joined, planned, left) => {
    const [file, flags] = [
      'var/lib/kubelet/kubeadm-flags.env',
      (labels: string) => `KUBELET_KUBEADM_ARGS="--node-ip=10.77.0.21 ${labels}--v=2"\n`,
    ] as const;
    put(file, flags(joined));
    put('etc/kvorum/kubeadm.yaml', `value: tier=gold,${ZONE}=a\n`);
    if (planned !== undefined) put('etc/kvorum/kubelet-labels', `${planned}\n`);
    expect(finish(['/etc/kvorum/kubelet-labels']).status).toBe(0);
    expect(readFileSync(join(root(), file), 'utf8')).toBe(flags(left));
    expect(calls()).not.toContain('restart');
  });

  it('times out on a service that has only just started', () => {
    expect(finish(['/etc/hosts'], 9_000_000_000)).toMatchObject({
      status: 124,
      stdout: expect.stringContaining('keeps restarting'),
    });
  });
});
