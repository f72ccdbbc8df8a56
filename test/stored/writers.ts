/** Makes a built release write its samples. Each writer runs the release's own code, with mocks for everything outside. */
import { execFileSync } from 'node:child_process';
import fs, { cpSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

import type * as Etcd from 'kvorum/etcd';
import type * as Operations from 'kvorum/operations';

import type * as LockModule from '../../lib/changes/lock/lock';
import type * as Revision from '../../lib/changes/lock/revision';
import type * as BackupScript from '../../lib/etcd/backup/backup-script';
import type * as HostRecord from '../../lib/kubeadm/hosts/record';
import type * as Compare from '../../lib/kubeadm/runbooks/authorities/compare';
import type * as Unfinished from '../../lib/kubeadm/runbooks/settings/unfinished';
import type * as Creation from '../../lib/tools/apply/creation/creation-record';
import type * as ApplyJournal from '../../lib/tools/apply/journal';
import type * as AppliedRecord from '../../lib/tools/apply/record/applied-record';
import type * as LocalFilesModule from '../../lib/tools/kubeconfig/local-files';
import { judge } from '../judges/shared';
import type * as LibvirtClusters from '../libvirt/clusters';
import { StubHosts } from '../runbooks/scripts/stub-hosts';
import { entriesOf, pathsBelow } from '../support/folders';
import type { Library } from './programs';
import * as programs from './programs';
import { APPLIED, bash, IDENTITY, put } from './programs';

const LOCK = 'kvorum.lock.json';

/** A built checkout, and the folder for its samples. Writers work in the current folder, which is new for each. */
export class Release {
  public readonly kvorum: Library;
  public readonly load: NodeJS.Require;

  public constructor(
    public readonly checkout: string,
    public readonly samples: string,
  ) {
    this.load = createRequire(join(checkout, 'package.json'));
    const modules = ['cdk8s', 'kvorum', 'kvorum/deckhouse', 'kvorum/machine'].map((name) => this.load(name) as object);
    this.kvorum = Object.assign({}, ...modules) as Library;
  }

  /** Whether it has one of these paths. */
  public has(...paths: readonly string[]): boolean {
    return paths.some((path) => existsSync(join(this.checkout, path)));
  }

  public command(...args: readonly string[]): void {
    execFileSync(process.execPath, [join(this.checkout, 'build/cli/main.js'), ...args]);
  }

  /** Makes a file or a folder a sample, if the release has written it. */
  public keep(path: string, sample: string): void {
    if (existsSync(path)) cpSync(path, join(this.samples, sample), { recursive: true });
  }

  public write(sample: string, text: string): void {
    put(join(this.samples, sample), text);
  }
}

const hasLocks = (release: Release): boolean => release.has('lib/operations/changes', 'lib/changes');
const toJson = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;

/** The lock, and the output with a runbook that is done and not accepted yet. */
function writeProject(release: Release): void {
  const synth = (masters: 1 | 3, output: string): void => {
    const folders = { outdir: `${output}/dist`, kvorumOutdir: `${output}/kvorum.out` };
    const app = release.kvorum.ClusterApp.forTesting(hasLocks(release) ? { ...folders, lock: LOCK } : folders);
    programs.addCluster(release.kvorum, app, masters);
    app.synth();
  };
  synth(3, 'deployed');
  if (hasLocks(release)) release.command('accept', '--adopt', '--output', 'deployed/kvorum.out');
  if (release.has('lib/changes/lock/revision.ts')) writeAppliedRecords(release);
  if (release.has('lib/tools/apply/journal.ts')) writeApplyJournal(release);
  release.keep(LOCK, LOCK);
  synth(1, 'changed');
  const files = ['plan.json', 'shape.json', 'runbooks/identity.txt'].map((name) => `prod/${name}`);
  for (const path of ['.written.json', '.written-secrets.json', ...files]) {
    release.keep(`changed/kvorum.out/${path}`, `output/${path}`);
  }
  if (!hasLocks(release)) return;

  // This runbook needs a cluster, so its journal is made up. `writeRunbookState` records a real one.
  const plan = JSON.parse(readFileSync('changed/kvorum.out/prod/plan.json', 'utf8')) as { runbooks: object };
  const [name, digest] = Object.entries(plan.runbooks)[0] as [string, string];
  const runbook = `prod/runbooks/${name}`;
  const begun = `${APPLIED.time} ${name} ${digest}\n${APPLIED.time} begins leave-master-2\n`;
  release.write(`output/${runbook}.journal`, `${begun}${APPLIED.time} done leave-master-2\nEND ${digest}\n`);
  if (!release.has('lib/changes/owner.ts')) return;
  cpSync('changed', 'begun', { recursive: true });
  put(`begun/kvorum.out/${runbook}.journal`, begun);
  synth(3, 'begun');
  release.keep(`begun/kvorum.out/${runbook}.owner`, `begun/runbooks/${name}.owner`);
}

/** Calls the release's writers, because a whole `kvorum apply` needs a cluster. The lock gets an identity and a revision. */
function writeAppliedRecords(release: Release): void {
  const { load, samples } = release;
  const { Lock } = load('./lib/changes/lock/lock.ts') as typeof LockModule;
  const { nextRevision } = load('./lib/changes/lock/revision.ts') as typeof Revision;
  const { CreationRecord } = load('./lib/tools/apply/creation/creation-record.ts') as typeof Creation;
  const { AppliedSecret } = load('./lib/tools/apply/record/applied-record.ts') as typeof AppliedRecord;
  const { LocalFiles } = load('./lib/tools/kubeconfig/local-files.ts') as typeof LocalFilesModule;

  const lock = Lock.parse(readFileSync(LOCK, 'utf8'));
  const began = lock.cluster('prod')!;
  Object.assign(new CreationRecord({ cluster: { folder: samples } } as never), { began }).save();

  const revision = nextRevision(began, nextRevision(began, undefined));
  const record = { ...began, identity: IDENTITY, revision };
  put(LOCK, lock.with('prod', record).toString());

  const kubectl = {
    get: () => ({ objects: [] }),
    write: (_verb: string, secret: object) => {
      release.write('kvorum-applied.json', toJson(secret));
      return {};
    },
  };
  AppliedSecret.read(kubectl as never)!.write({ ...APPLIED, revision, record });

  // With a suffix, only the owner's file leads to the cluster's files.
  LocalFiles.of('prod', record).withSuffix().claim(IDENTITY);
  release.keep('.kvorum/owners', 'home/.kvorum/owners');
}

function writeApplyJournal(release: Release): void {
  const { Journal } = release.load('./lib/tools/apply/journal.ts') as typeof ApplyJournal;
  const { Lock } = release.load('./lib/changes/lock/lock.ts') as typeof LockModule;
  const wanted = Lock.parse(readFileSync(LOCK, 'utf8')).cluster('prod');
  const cluster = release.has('lib/changes/owner.ts') ? { folder: 'out/prod', lockPath: LOCK, wanted } : 'out/prod';
  mkdirSync('out/prod', { recursive: true });
  const journal = new Journal(cluster as never);
  journal.set('done', 'first');
  journal.set('todo', 'second');
  release.keep('out/prod/apply.journal', 'apply.journal');
}

function writeReport(release: Release): void {
  programs.synthNote(release.kvorum, '.');
  release.keep('kvorum.out/report.json', 'report.json');
}

/** The folder of a synth at the moment before it moves its first file into place. Its name has the machine's, and is not kept. */
function writeKilledSynth(release: Release): void {
  const { renameSync } = fs;
  fs.renameSync = (from, to) => {
    const run = dirname(String(from));
    const isFirst = !existsSync(join(release.samples, 'killed-synth'));
    if (isFirst && existsSync(join(run, 'journal.json'))) release.keep(run, 'killed-synth');
    renameSync(from, to);
  };
  try {
    programs.synthNote(release.kvorum, '.');
  } finally {
    fs.renameSync = renameSync;
  }
}

function writeEncryptedManifest(release: Release): void {
  if (!release.has('lib/app/sops-encryption.ts')) return;
  programs.synthSecret(release.kvorum, '.', join(__dirname, 'sops'));
  for (const name of entriesOf('dist').filter((one) => one !== '.gitignore'))
    release.keep(`dist/${name}`, `sops/${name}`);
}

/** Private files are only described. */
function writeSecrets(release: Release): void {
  if (!hasLocks(release)) return;
  release.command('secrets', 'init', 'secrets');
  for (const path of pathsBelow('secrets').filter(programs.isPublic))
    release.keep(`secrets/${path}`, `secrets/${path}`);
  release.write('secrets/private-files.json', toJson(programs.describePrivateFiles('secrets')));
}

async function writeRunbookState(release: Release): Promise<void> {
  if (!hasLocks(release)) return;
  const { ClusterShape, Operation } = release.load('kvorum/operations') as typeof Operations;
  const etcd = (release.load('kvorum/etcd') as typeof Etcd).EtcdVersion.V3_6;
  const masters = [1, 2, 3].map((n) => ({ name: `master-${n}`, address: `10.0.0.${n}` }));
  const common = { name: 'prod', etcd, masters };
  const world = new StubHosts(masters);
  const backUp = async (shape: Operations.ClusterShape, ...args: readonly string[]): Promise<void> => {
    const { code, stdout, stderr } = await world.run(
      (Operation.backUp().plan(shape) as Operations.Plan).script(),
      args,
    );
    if (code !== 0) throw new Error(`the runbook has failed:\n${stdout}${stderr}`);
  };
  try {
    await backUp(ClusterShape.kubeadm({ ...common, kubernetes: '1.34', endpoint: 'api.example.org:8443' }));
    world.keep('nodes', masters.map(({ name, address }) => `${name} ${address}\n`).join(''));
    await backUp(ClusterShape.deckhouse({ ...common, release: '1.76', machines: 'cloud' }), '--check');
    const inHome = pathsBelow(world.path('home')).filter((path) => /\/(?:addresses\/prod|etcd\.db|format)$/.test(path));
    for (const path of [
      'runbook.journal',
      'disks/10.0.0.1/var/lib/kvorum/format',
      ...inHome.map((one) => `home/${one}`),
    ]) {
      release.keep(world.path(path), `runbook/${path}`);
    }
  } finally {
    world.end();
  }
}

function writeInstallerState(release: Release): void {
  if (!release.has('lib/machine/installer/install.sh')) return;
  put('host/replaced', 'original');
  programs.runInstaller(release.kvorum, 'host', 'deliver');
  release.keep('host', 'host');
}

function writeHostRecord(release: Release): void {
  if (!release.has('lib/kubeadm/hosts/record.ts')) return;
  const { renderRecordScript } = release.load('./lib/kubeadm/hosts/record.ts') as typeof HostRecord;
  put('host/var/lib/kubelet/config.yaml', 'kind: KubeletConfiguration\n');
  programs.runRecordScript(renderRecordScript('/usr/bin'), 'host', 'start');
  release.keep('host', 'recorded-host');
}

function writeMarks(release: Release): void {
  if (!release.has('lib/kubeadm/runbooks/settings/unfinished.ts')) return;
  const { UNFINISHED } = release.load('./lib/kubeadm/runbooks/settings/unfinished.ts') as typeof Unfinished;
  const { DELIVERY_MARK } = release.load('./lib/kubeadm/runbooks/authorities/compare.ts') as typeof Compare;
  const values = { unfinished: UNFINISHED, mark: DELIVERY_MARK, pki: 'pki' };
  programs.runFunctions(release.checkout, programs.MARK_FILES, values, process.cwd(), 'mark_changes');
  release.keep('var', 'marked-host/var');
}

/** An installation whose dhctl was killed, and the container that it has left. */
function writeDhctlState(release: Release): void {
  if (!release.has('lib/deckhouse/dhctl/bootstrap.sh')) return;
  fs.writeFileSync('install', '#!/bin/bash\nkill -KILL $PPID', { mode: 0o700 });
  const env = { KVORUM_INSTALLER_IMAGE: programs.INSTALLER_IMAGE };
  const { stderr, deeds } = programs.runBootstrap(release.kvorum, process.cwd(), env);
  if (deeds.length === 0) throw new Error(`dhctl has not run:\n${stderr}`);
  for (const path of ['home/.kvorum/dhctl', ...['name', 'image', 'status', 'code'].map((one) => `container/${one}`)]) {
    release.keep(path, `dhctl/${path}`);
  }
}

function writeMachineList(release: Release): void {
  if (!release.has('lib/terraform/scripts/routes.sh')) return;
  const files = ['state', 'routes'].map((name) => `terraform/scripts/${name}.sh`);
  const values = { type: 'yandex_compute_instance', api_balancer: 'yandex_lb_network_load_balancer.api' };
  programs.runFunctions(release.checkout, files, values, '.', 'save_cloud_machines');
  for (const name of ['machines.txt', 'routes.cache']) release.keep(name, `cloud/${name}`);
}

/** Of each domain, only the lines that tell whose it is. */
function writeLibvirtMetadata(release: Release): void {
  if (!release.has('lib/libvirt')) return;
  const { clusterOf, filesOf } = release.load('./test/libvirt/clusters.ts') as typeof LibvirtClusters;
  programs.runLibvirtApply(filesOf(clusterOf(programs.LIBVIRT_PROPS)), process.cwd());
  for (const path of pathsBelow(process.cwd()).filter((one) => /^node\d\/[^/]+\.xml$/.test(one))) {
    const lines = readFileSync(path, 'utf8').match(/<(?:metadata>|mac ).*\n/g)!;
    release.write(`libvirt/${path}`, lines.join(''));
  }
}

/** A backup, and the listings of its copies in two storages. These are local folders, with the real rclone and restic. */
function writeBackup(release: Release): void {
  const file = ['./lib/etcd/backup/backup-script.ts', './lib/etcd/backup-script.ts'].find((path) => release.has(path))!;
  const { backupScript } = release.load(file) as typeof BackupScript;
  const [work, backups] = ['work', 'backups'].map((name) => join(process.cwd(), name)) as [string, string];
  // A snapshot ends with a hash of 32 bytes.
  put('work/snapshot.db', `${'0'.repeat(31)}\n`);
  mkdirSync(backups);
  programs.runBackupSteps((['prepare', 'verify', 'store'] as const).map(backupScript), work, backups);
  release.keep(backups, 'backups');

  const { RcloneRemote, ResticRepository } = release.load('kvorum/etcd') as typeof Etcd;
  const props = { image: 'example.org/tool:1.0.0', secretName: 'storage' };
  const folders = { folder: join(work, 'out'), temporary: join(work, 'tmp') };
  const transport = { container: 'copy', volumeMounts: [], label: 'etcd', cluster: 'prod', ...folders };
  const env = {
    ...{ PATH: `${dirname(judge('rclone'))}:${dirname(judge('restic'))}:${process.env.PATH ?? ''}`, TZ: 'UTC' },
    ...{ RCLONE_CONFIG_STORAGE_TYPE: 'local', RESTIC_REPOSITORY: 'restic', RESTIC_PASSWORD: 'sample' },
  };
  bash('.', 'restic --no-cache init', env);
  for (const storage of [new RcloneRemote({ ...props, destination: 'storage:rclone' }), new ResticRepository(props)]) {
    for (const { command = [], more } of storage.copyTo(transport)) {
      const variables = ((more?.env ?? []) as readonly { name: string; value?: string }[]).map(
        ({ name, value = programs.BACKUP_POD }) => [name, value] as const,
      );
      const [program, ...args] = command.map((word) => word.replace('$(POD_NAME)', programs.BACKUP_POD));
      execFileSync(program!, args, { env: { ...env, ...Object.fromEntries(variables) }, stdio: 'pipe' });
    }
  }
  release.write('copies/rclone.txt', `${pathsBelow('rclone/etcd').join('\n')}\n`);
  release.write('copies/restic.txt', bash('.', 'restic --no-cache snapshots --compact --tag=etcd-backup', env));
}

/** A writer does nothing for a release that does not have its kind of data. */
export const WRITERS: readonly ((release: Release) => void | Promise<void>)[] = [
  writeProject,
  writeReport,
  writeKilledSynth,
  writeEncryptedManifest,
  writeSecrets,
  writeRunbookState,
  writeInstallerState,
  writeHostRecord,
  writeMarks,
  writeDhctlState,
  writeMachineList,
  writeLibvirtMetadata,
  writeBackup,
];
