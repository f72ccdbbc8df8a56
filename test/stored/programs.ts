/** What a release runs to write its samples, and what today's library runs to open them. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import type * as Cdk8s from 'cdk8s';
import type * as Root from 'kvorum';
import type * as Deckhouse from 'kvorum/deckhouse';
import type * as Machine from 'kvorum/machine';

import { PEM } from '../deckhouse/keys';
import { InstallerContainer } from '../judges/deckhouse/installer-container';
import { stubShellEnv } from '../runbooks/stub-shell';
import { pathsBelow } from '../support/folders';

/** The exports of a release, and its copy of cdk8s. An older release lacks some of them. */
export type Library = typeof Root &
  Omit<typeof Deckhouse & typeof Machine, keyof typeof Root> &
  Pick<typeof Cdk8s, 'ApiObject' | 'Chart'>;

export const IDENTITY = '11111111-2222-3333-4444-555555555555';
export const APPLIED = { time: '2026-12-21T10:00:00Z', commit: 'c0ffee', secretObjects: ['Secret/a/b', 'Secret/a/c'] };
export const INSTALLER_IMAGE = 'registry.example.org/install:v1.76.2';
export const BACKUP_POD = 'etcd-backup-29000000-abcde';

/** Writes a file, and its folder. */
export function put(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

/** Returns what the script prints. Throws if it fails. */
export function bash(cwd: string, script: string, env: Readonly<Record<string, string>> = {}): string {
  mkdirSync(cwd, { recursive: true });
  const options = { cwd, env: { PATH: process.env.PATH, HOME: cwd, ...env }, input: script };
  return execFileSync('bash', ['-es'], { ...options, encoding: 'utf8', stdio: 'pipe' });
}

/** @param masters 3, or 1 for the change that waits for a runbook. */
export function addCluster(kvorum: Library, app: Root.ClusterApp, masters: 1 | 3, isInstalled = true): void {
  const hosts = Array.from({ length: masters }, (_, i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` }));
  const privateKey = isInstalled ? kvorum.SecretValue.fromEnv('SSH_KEY') : kvorum.SecretValue.unsafePlainText(PEM);
  const cluster = new kvorum.MultiMasterCluster(app, 'prod', {
    replicas: masters,
    distribution: new kvorum.Deckhouse({ release: kvorum.DeckhouseRelease.of('1.76') }),
    infrastructure: new kvorum.ExistingHosts({
      masters: hosts.map((host, i) => (i === 0 && isInstalled ? { ...host, bootstrapped: true } : host)),
      workers: isInstalled ? [{ name: 'worker-0', address: '10.0.0.20' }] : [],
      ssh: { user: 'ubuntu', privateKey },
    }),
  });
  for (const code of ['KV3722', ...(isInstalled ? [] : ['KV3742'])]) {
    kvorum.Findings.of(cluster).acknowledge(code, 'nothing installs this cluster');
  }
}

function newApp(kvorum: Library, folder: string, props: Partial<Root.ClusterAppProps> = {}): Root.ClusterApp {
  return new kvorum.ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'kvorum.out'), ...props });
}

/** Writes one file. */
export function synthNote(kvorum: Library, folder: string, content = 'a note\n'): void {
  const app = newApp(kvorum, folder);
  new kvorum.OutputFile(app, 'Note', { path: 'note.txt', content });
  app.synth();
}

/** Writes one encrypted manifest. */
export function synthSecret(kvorum: Library, folder: string, program: string): void {
  const digestKey = kvorum.SecretValue.unsafePlainText('0123456789abcdef'.repeat(2));
  const encryption = new kvorum.SopsEncryption({ recipients: [`age1${'q'.repeat(58)}`], digestKey, program });
  const app = newApp(kvorum, folder, { encryption });
  const stringData = { password: kvorum.SecretValue.unsafePlainText('sample') };
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'login' }, stringData };
  new kvorum.ApiObject(new kvorum.Chart(app, 'prod'), 'Login', secret);
  app.synth();
}

/** Runs an action of installer.sh. Only the program of `deliver` has users. */
export function runInstaller(kvorum: Library, cwd: string, action: 'deliver' | `retire ${string}`): string {
  const sshAuthorizedKeys = ['ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA sample'];
  const users = [
    new kvorum.LoginUser({ name: 'admin', admin: true, shell: '/bin/bash', sshAuthorizedKeys }),
    new kvorum.LoginUser({ name: 'guest', sshAuthorizedKeys }),
  ];
  const app = kvorum.ClusterApp.forTesting();
  const os = kvorum.MachineOs.debian({ release: '13' });
  new kvorum.MachineConfig(app, 'host', { os, parts: action === 'deliver' ? users : [] });
  const { text } = app.render().find(({ path }) => path.endsWith('/install.sh'))!;
  const code = /^[^]*(?=\nmain\(\))/.exec(text)![0].replaceAll('/var/lib/kvorum', '.$&');
  return bash(cwd, [code, readFileSync(join(__dirname, 'installer.sh'), 'utf8'), action].join('\n'));
}

/** Makes a folder the root of a script's host. Paths that the script may store do not name that folder. */
function moveRoot(script: string, cwd: string): string {
  return script.replace(/(?<!\w)\/(?:etc|var\/lib(\/kvorum)?)\//g, (path, isState?: string) =>
    isState === undefined ? `/proc/self/cwd${path}` : resolve(cwd) + path,
  );
}

/** Records the files of the host in `cwd`. */
export function runRecordScript(script: string, cwd: string, action: string): void {
  bash(cwd, `systemctl() { [ "$2" = kubelet ] && echo enabled; }; set -- ${action}\n${moveRoot(script, cwd)}`);
}

/**
 * Runs a line with the functions of functions.sh and of some of the library's bash files.
 *
 * @param checkout The folder that has `lib`.
 * @param values The values of the placeholders that the line depends on.
 */
export function runFunctions(
  checkout: string,
  files: readonly string[],
  values: Readonly<Record<string, string>>,
  cwd: string,
  line: string,
): string {
  const code = files
    .map((file) => readFileSync(join(checkout, 'lib', file), 'utf8'))
    .join('\n')
    .replace(/@(\w+)@/g, (placeholder, name: string) => values[name] ?? placeholder);
  return bash(cwd, [moveRoot(code, cwd), readFileSync(join(__dirname, 'functions.sh'), 'utf8'), line].join('\n'));
}

/** The files that write and read a master's marks of unfinished changes. */
export const MARK_FILES = ['settings/unfinished', 'authorities/deliver-ca', 'reconfigure-control-plane'].map(
  (name) => `kubeadm/runbooks/${name}.sh`,
);

/** Runs the containers of a backup, against an etcd with the revision 40 and 30 keys. */
export function runBackupSteps(scripts: readonly string[], work: string, backups: string): string {
  const header = '"header":{"cluster_id":"7","revision":"40"}';
  put(join(work, 'status-1'), `{${header},"version":"3.6.5","dbSize":"32"}\n`);
  put(join(work, 'member-list'), `{${header},"members":[]}\n`);
  put(join(work, 'range'), `{${header},"count":"30"}\n`);
  const env = {
    ...{ PATH: `${join(__dirname, '../etcd/stubs')}:${process.env.PATH ?? ''}`, ...stubShellEnv(work) },
    ...{ WORK: work, PKI: work, BACKUPS: backups, ENDPOINT: 'https://1', RESTORED: 'https://1' },
    ...{ ENCRYPTED: 'no', MIN_FREE: '0', MAX_AGE: '9999999999', MASTER_ADDRESS: '10.0.0.10' },
  };
  return scripts.map((script) => bash(work, script, env)).join('');
}

/** Runs the `bootstrap.sh` of a new cluster, with the home folder `home`. */
export function runBootstrap(kvorum: Library, folder: string, env: Readonly<Record<string, string>> = {}) {
  const docker = new InstallerContainer(folder, INSTALLER_IMAGE);
  cpSync(join(__dirname, 'ssh'), join(docker.programs, 'ssh'));
  docker.write('programs/kubectl', '#!/bin/bash\nexit 1');
  const app = newApp(kvorum, folder, { lock: false });
  addCluster(kvorum, app, 1, false);
  app.synth();
  const { status, stderr } = spawnSync(join(folder, 'kvorum.out/prod/dhctl/bootstrap.sh'), {
    env: { PATH: `${docker.programs}:${process.env.PATH ?? ''}`, HOME: join(folder, 'home'), ...env },
    encoding: 'utf8',
  });
  return { status, stderr, deeds: docker.lines('deeds') };
}

const DISK_IMAGE = Buffer.from('QFI\xfb', 'latin1');
const sha256 = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex');

/** The props of `LibvirtHosts` for the mock of virsh. */
export const LIBVIRT_PROPS = {
  hypervisors: ['node3', 'node4', 'node5'].map((name) => ({ name, uri: `qemu+unix:///system?socket=/${name}` })),
  image: { file: 'image.qcow2', sha256: sha256(DISK_IMAGE) },
};

/** Runs libvirt's `apply.sh` of a cluster's files. A hypervisor is a folder with the XML of its domains. */
export function runLibvirtApply(files: Readonly<Record<string, string>>, folder: string): string {
  const ca = '-----BEGIN CERTIFICATE-----';
  const inputs = { ...files, 'libvirt/ca.crt': ca, 'verified-by': ca, 'libvirt/identity': sha256('the key of the CA') };
  for (const [path, text] of Object.entries(inputs)) put(join(folder, path), path.endsWith('.ign') ? '{}' : text);
  put(join(folder, 'image.qcow2'), DISK_IMAGE);
  put(join(folder, 'ready'), [1, 2, 3].map((n) => `10.150.0.16${n}\n`).join(''));
  for (const { name } of LIBVIRT_PROPS.hypervisors) {
    put(join(folder, name, 'pool-path'), '/var/lib/libvirt/images');
    mkdirSync(join(folder, name, 'pool'), { recursive: true });
  }
  const PATH = `${join(__dirname, '../libvirt/stubs')}:${process.env.PATH ?? ''}`;
  return bash(folder, 'bash libvirt/apply.sh', { PATH, TMPDIR: folder, LAB: folder, ...stubShellEnv(folder) });
}

/** Whether a file of a secrets folder may be published. */
export const isPublic = (path: string): boolean => /\.(?:crt|pub)$/.test(path);

/** The form of each private file in a secrets folder: the label of a PEM block, or the string with its characters masked. */
export function describePrivateFiles(folder: string): Record<string, string> {
  const describe = (text: string): string =>
    /^-----BEGIN (.+)-----/.exec(text)?.[1] ?? text.replace(/[A-Za-z0-9+/]/g, 'x');
  const paths = pathsBelow(folder).filter((path) => !isPublic(path) && path !== '.gitignore');
  return Object.fromEntries(paths.map((path) => [path, describe(readFileSync(join(folder, path), 'utf8'))]));
}
