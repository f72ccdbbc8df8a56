/** A real etcd, and the program whose Pods back it up to a storage. */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Findings } from 'kvorum';
import { EtcdBackup, EtcdRestorePod, EtcdVersion } from 'kvorum/etcd';
import type { CopyRetention, EtcdBackupProps, EtcdRestorePodProps } from 'kvorum/etcd';

import { EtcdServer } from '../../judges/etcd/etcd';
import type { PodOptions, PodSpec } from '../../judges/kubernetes/pod';
import { must, until } from '../../judges/run';
import type { Deletes } from './bucket';
import { FetchingProject } from './fetching-project';
import { programOf, runJobPod } from './restore-pods';
import type { Storage } from './storages';

const IMAGES = {
  version: EtcdVersion.V3_6,
  image: 'registry.example.com/etcd:3.6.30-0',
  toolImage: 'docker.io/curlimages/curl:8.14.1',
};

export interface Program {
  readonly name?: string;
  readonly address?: string;
  readonly retention?: CopyRetention;
  /** Default: what the manual gives the key, with or without `retention`. */
  readonly deletes?: Deletes;
  readonly backup?: Partial<EtcdBackupProps>;
  readonly restorePod?: Partial<EtcdRestorePodProps>;
}

/** A snapshot is known by its digest. */
export const digestOf = (file: string): string => createHash('sha256').update(readFileSync(file)).digest('hex');

export class BackedUpCluster {
  public identity = '';
  private server: EtcdServer | undefined;
  private project!: FetchingProject;
  private pods!: Record<'backup' | 'drill' | 'restore', PodSpec>;
  private program: Program = {};
  private readonly backups: string;
  private runs = 0;
  private lastSecond = 0;

  public constructor(
    private readonly storage: Storage,
    program: Program = {},
  ) {
    this.backups = this.newFolder();
    this.edit(program);
  }

  public edit(change: Program): void {
    this.program = { address: '192.0.2.1', ...this.program, ...change };
    const { retention, backup, restorePod } = this.program;
    const common = { ...IMAGES, offCluster: this.storage.offCluster(retention, this.deletes) };
    this.project = new FetchingProject(
      this.newFolder(),
      (cluster) => {
        if (this.storage.tool === 'rclone' && !backup?.offCluster)
          Findings.of(cluster).acknowledge('KV4523', 'the test reads the copies');
        const props = { ...common, hostPath: '/srv/etcd', minimumFree: 0, drill: {}, ...backup };
        const { resource, drill } = new EtcdBackup(cluster, 'etcd-backup', props);
        const pod = new EtcdRestorePod(cluster, 'restore', {
          ...common,
          namespace: 'recovery',
          backupName: 'etcd-backup',
          ...restorePod,
        });
        const [ofBackup, ofDrill] = [resource, drill!].map((job) => job.toJson().spec.jobTemplate.spec.template.spec);
        this.pods = { backup: ofBackup, drill: ofDrill, restore: pod.resource.toJson().spec };
      },
      { ...this.program, clientFolder: this.storage.clientFolder },
    );
  }

  /** Starts a new etcd with a new CA. With its former identity, the cluster counts as restored. '' means no Kubernetes. */
  public async create(identity: string = randomUUID()): Promise<void> {
    await this.destroy();
    this.server = await EtcdServer.start('3.6');
    this.identity = identity;
    if (identity !== '') this.server.putIdentity(identity);
  }

  public async destroy(): Promise<void> {
    await this.server?.stop();
    this.server = undefined;
  }

  /** Changes the data, and runs the backup's Pod. */
  public async backUp(change = (spec: PodSpec) => spec) {
    await until('a new second has begun', () => Math.floor(Date.now() / 1000) > this.lastSecond);
    await this.server!.put(`/registry/${randomUUID()}`, 1);
    const { backups } = this;
    const earlier = readdirSync(backups);
    const failed = await this.runPod(change(this.pods.backup), { backups });
    const name = readdirSync(backups).find((one) => !earlier.includes(one));
    if (name === undefined) throw new Error(`no backup was made: ${JSON.stringify(failed)}`);
    this.lastSecond = JSON.parse(readFileSync(join(backups, name, 'manifest.json'), 'utf8')).seconds;
    return { failed, snapshot: digestOf(join(backups, name, 'snapshot.db')) };
  }

  /** The snapshots on the master, the oldest first. */
  public localSnapshots(): readonly string[] {
    return readdirSync(this.backups).map((name) => digestOf(join(this.backups, name, 'snapshot.db')));
  }

  /** Changes the data, and stores a copy as kvorum 0.4.0 did. */
  public async backUpWithoutOwner(hoursAgo: number) {
    await this.server!.put(`/registry/${randomUUID()}`, 1);
    const time = new Date(Date.now() - hoursAgo * 3_600_000);
    const folder = this.newFolder();
    writeFileSync(join(folder, 'snapshot.db'), readFileSync(await this.server!.save('snapshot.db')));
    const stamp = time.toISOString().replace(/[-:]|\.\d+/g, '');
    const manifest = { version: 1, time: stamp, seconds: Math.floor(time.getTime() / 1000) };
    writeFileSync(join(folder, 'manifest.json'), JSON.stringify(manifest));
    writeFileSync(join(folder, 'members.json'), '{}');
    writeFileSync(join(folder, 'SHA256SUMS'), await must('sha256sum', readdirSync(folder), { cwd: folder }));
    return {
      name: await this.storage.uploadWithoutOwner(folder, time),
      snapshot: digestOf(join(folder, 'snapshot.db')),
    };
  }

  public async fetch(lock: 'with the lock' | 'without a lock', ...args: string[]) {
    this.project.setIdentity(lock === 'with the lock' ? this.identity : '');
    const { code, stdout, stderr } = await this.project.fetch(...args);
    return { code, stdout, stderr, snapshot: existsSync(stdout.trim()) ? digestOf(stdout.trim()) : undefined };
  }

  /** Runs a Pod until it would restore its snapshot. */
  public async fetchInPod(pod: 'drill' | 'restore') {
    const { initContainers = [], volumes } = this.pods[pod];
    const containers = initContainers.slice(
      0,
      initContainers.findIndex(({ name }) => name === 'restore'),
    );
    const folder = this.newFolder();
    const failed = await this.runPod({ containers, volumes }, { work: folder, store: folder });
    const file = join(folder, pod === 'drill' ? 'snapshot.db' : 'unpacked');
    return { stderr: failed?.stderr ?? '', snapshot: failed === undefined ? digestOf(file) : undefined };
  }

  public runDrill() {
    return this.runPod(this.pods.drill, {});
  }

  private get deletes(): Deletes {
    return this.program.deletes ?? (this.program.retention === undefined ? 'locks' : 'copies');
  }

  private runPod(spec: PodSpec, volumes: PodOptions['volumes']) {
    const { image: PATH, tool } = this.storage;
    const pod = `etcd-backup-${Math.floor(Date.now() / 60_000) + this.runs++}-${randomUUID().slice(0, 5)}`;
    // Only the retention may expect a shell in rclone's image.
    const hasShell = (image: string) => !image.includes('rclone') || this.program.retention !== undefined;
    return runJobPod(spec, this.server!, {
      program: (image, name) => {
        if (name === '/bin/sh') return hasShell(image) ? join(PATH, 'sh') : undefined;
        return name === tool ? join(PATH, tool) : programOf('3.6', name);
      },
      volumes,
      env: { ...this.storage.variables(this.deletes), PATH },
      fields: { 'status.hostIP': this.program.address!, 'metadata.name': pod },
    });
  }

  private newFolder(): string {
    const parent = join(this.storage.programs.folder, 'clusters');
    mkdirSync(parent, { recursive: true });
    return mkdtempSync(join(parent, 'x'));
  }
}
