/**
 * What the conformance suites need from outside the checkout: the platforms' own schemas (the shared
 * folder) and the real programs (the cache that scripts/judges.sh fills), and what a suite does
 * when one of them is not there.
 */
import { spawnSync } from 'node:child_process';
import { accessSync, constants, existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';

import type { CI_MINOR, Component, Minor } from './kubernetes/releases';

const checkout = resolve(__dirname, '..', '..');

/** The folder of the shared data: KVORUM_SHARED, else `../shared` beside the checkout. */
const sharedFolder = resolve(setting('KVORUM_SHARED') ?? join(checkout, '..', 'shared'));
const GET_SHARED = 'run node scripts/download-shared.mjs, and see docs/contributing/shared-data.md';

/** The cache of scripts/judges.sh: the same rule as there. */
export const judgesFolder = resolve(
  setting('KVORUM_JUDGES') ?? join(setting('XDG_CACHE_HOME') ?? join(homedir(), '.cache'), 'kvorum-judges'),
);

/** The real programs that a suite can ask for. */
export type Judge =
  | 'audit-loader-1.34'
  | 'audit-loader-1.36'
  | 'etcd'
  | Component
  | `${Component}-1.${Exclude<Minor, typeof CI_MINOR>}`
  | `kubeadm-1.${Minor}`
  | 'component-config'
  | 'kubectl'
  | 'containerd'
  | `${'containerd' | 'containerd-shim' | 'ctr'}-2`
  | 'skopeo'
  | 'rsync'
  | 'shellcheck'
  | 'actionlint'
  | 'etcdctl-3.6'
  | 'etcdutl-3.6'
  | 'etcd-3.7'
  | 'etcdctl-3.7'
  | 'etcdutl-3.7'
  | 'etcd-3.5'
  | 'etcdctl-3.5'
  | 'etcdutl-3.5'
  | `${'etcd' | 'etcdctl' | 'etcdutl'}-${'3.5.21' | '3.6.5' | '3.6.6'}`
  | 'etcd-3.5.30'
  | 'etcd-3.6.8'
  | 'etcd-3.4'
  | 'etcdctl-3.4'
  | 'promtool'
  | 'nmcli'
  | 'busybox'
  | 'restic'
  | 'restic-0.18'
  | 'rclone'
  | 'rclone-1.73'
  | 'minio'
  | 'mc'
  | 'age'
  | 'age-keygen'
  | 'sops'
  | 'helm'
  | 'curl'
  | 'openssl'
  | 'quadlet'
  | 'systemd-analyze'
  | 'visudo'
  | 'haproxy'
  | 'haproxy-newest'
  | 'keepalived'
  | 'libvirtd'
  | 'virsh'
  | 'virt-xml-validate'
  | 'xmllint'
  | 'qemu-system-x86_64'
  | 'qemu-img'
  | 'iptables'
  | 'xorrisofs'
  | 'sfdisk'
  | 'mkfs.xfs'
  | 'ignition-image'
  | 'cloud-image'
  | `kubectl-1.${33 | 35 | 36}`
  | 'kube-proxy'
  | `kube-proxy-1.${33 | 35 | 36}`
  | 'coredns'
  | 'flanneld'
  | 'install-conf'
  | 'docker-registry'
  | 'debootstrap'
  | 'apt-ftparchive'
  | 'conntrack'
  | 'nft'
  | 'ssh'
  | 'sshd'
  | 'tinyproxy'
  | `${'e2e' | 'agnhost' | 'sample-apiserver' | 'ginkgo'}-1.36`
  | 'nginx'
  | 'dig'
  | 'nc.openbsd'
  | 'fish'
  | 'zsh'
  | 'butane'
  | 'butane-judge'
  | 'ignition-2.14'
  | 'ignition-validate-2.14'
  | 'ignition-validate-2.24'
  | 'ignition-validate-2.26'
  | 'ignition-judge-2.24'
  | 'ignition-judge-2.26'
  | 'yaml-reader'
  | 'manifest-reader'
  | 'module-settings'
  | 'terraform'
  | 'terraform-1.15'
  | 'terraform-provider'
  | 'tofu'
  | 'yandex-provider'
  | 'fake-cloud'
  | 'cdk8s'
  | 'cdktf'
  | 'cdktn'
  | 'tsc';

/** The name under which scripts/judges.sh knows a program, where it is not the program's own. */
const componentOf: Partial<Record<Judge, string>> = {
  cdk8s: 'cdk8s-cli',
  cdktf: 'cdktf-cli',
  tsc: 'typescript',
};

/** Programs that the machine may bring along, so that they are also looked for in PATH. */
const alsoInPath: readonly Judge[] = [
  ...([
    'shellcheck',
    'curl',
    'openssl',
    'systemd-analyze',
    'visudo',
    'haproxy',
    'keepalived',
    'containerd',
    'libvirtd',
    'virsh',
    'virt-xml-validate',
    'xmllint',
    'qemu-system-x86_64',
    'qemu-img',
    'xorrisofs',
    'sfdisk',
    'mkfs.xfs',
    'iptables',
    'skopeo',
    'rsync',
    'fish',
    'zsh',
    'terraform',
    'docker-registry',
    'debootstrap',
    'apt-ftparchive',
    'conntrack',
    'nft',
    'dig',
    'nc.openbsd',
    'ssh',
  ] as const),
];

/** What tests need in addition to Node, bash and git. */
export interface Needs {
  /** Paths below the shared folder, such as `upstream/deckhouse`. Default: none. */
  readonly shared?: readonly string[];
  /** Programs. Default: none. */
  readonly judges?: readonly Judge[];
  /** For host scripts, which use GNU tools, and for /proc and /dev. */
  readonly linux?: boolean;
  readonly root?: boolean;
  /** An npm registry. */
  readonly registry?: boolean;
}

/**
 * The absolute path of something in the shared folder.
 *
 * @throws when it is not there; a suite that lists it in its needs never sees that.
 */
export function shared(...path: string[]): string {
  const found = join(sharedFolder, ...path);
  if (!existsSync(found)) {
    throw new Error(`${found} is missing: ${GET_SHARED}`);
  }
  return found;
}

/**
 * The absolute path of a real program.
 *
 * @throws when it is not there; a suite that lists it in its needs never sees that.
 */
export function judge(name: Judge): string {
  const found = find(name);
  if (found === undefined) {
    throw new Error(`${name} is missing: run scripts/judges.sh ${componentOf[name] ?? name}`);
  }
  return found;
}

/**
 * Skips the enclosing file or `describe` if something is missing, and the run ends by saying how to get it. With
 * KVORUM_CONFORMANCE=required it fails instead, unless it lacks only programs that scripts/judges.sh has marked as unavailable.
 *
 * @returns whether everything is there.
 */
export function skipWithout(needs: Needs): boolean {
  const missing = missingOf(needs);
  if (missing === undefined) return true;
  // quiet-environment.cjs, skip-reporter.cjs and .ci/run recognize the titles of these skipped tests.
  if (missingOf({ ...needs, judges: needs.judges?.filter((program) => !isUnavailable(program)) }) === undefined) {
    it.skip(`unavailable: ${missing}`, () => undefined);
  } else if (process.env.KVORUM_CONFORMANCE === 'required') {
    it('has everything that it needs', () => {
      throw new Error(missing);
    });
  } else {
    it.skip(`missing: ${missing}`, () => undefined);
  }
  return false;
}

/** A `describe` with `skipWithout`. The body runs only if everything is there, so it may call `shared` and `judge` at once. */
export function describeConformance(name: string, needs: Needs, body: () => void): void {
  describe(name, () => {
    if (skipWithout(needs)) body();
  });
}

/** A single test that is skipped on other systems. */
export function itOnLinux(name: string, body: jest.ProvidesCallback): void {
  describeConformance('on Linux', { linux: true }, () => it(name, body));
}

/** What is missing of the needs and how to get it, in one line; nothing when everything is there. */
export function missingOf(needs: Needs): string | undefined {
  const parts = (needs.judges ?? [])
    .filter((program) => find(program) === undefined)
    .map((program) => `no ${program}: run scripts/judges.sh ${componentOf[program] ?? program}`);
  for (const path of needs.shared ?? []) {
    if (!existsSync(join(sharedFolder, path))) parts.push(`no ${path} in ${sharedFolder}: ${GET_SHARED}`);
  }
  if (needs.linux && process.platform !== 'linux') parts.push('no Linux: run the tests in a Linux VM or container');
  if (needs.root && process.getuid?.() !== 0) parts.push('no root: run the tests as root, on a disposable machine');
  if (needs.registry && spawnSync('npm', ['view', 'constructs', 'name', '--fetch-retries=0']).status !== 0) {
    parts.push('no npm registry: connect to one, so that `npm view constructs` works');
  }
  return parts.length > 0 ? parts.join('; ') : undefined;
}

/** An environment variable; an empty one counts as not set, as in a shell. */
function setting(name: string): string | undefined {
  const value = process.env[name];
  return value === '' ? undefined : value;
}

function isUnavailable(name: Judge): boolean {
  return existsSync(join(judgesFolder, 'bin', `${name}.unavailable`));
}

function find(name: Judge): string | undefined {
  const folders = [join(judgesFolder, 'bin')];
  if (alsoInPath.includes(name)) {
    folders.push(...(process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== ''));
  }
  return folders.map((folder) => join(folder, name)).find(isProgram);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
