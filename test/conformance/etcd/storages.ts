/** Real storages for off-cluster copies. Each keeps its files in a folder, where a test can look at them. */
import { mkdirSync, readdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { SecretValue } from 'kvorum';
import { RcloneRemote, ResticRepository } from 'kvorum/etcd';
import type { CopyRetention } from 'kvorum/etcd';

import { freePorts } from '../../judges/loopback';
import { smallImage } from '../../judges/machine/busybox';
import { Programs } from '../../judges/programs';
import { must, until } from '../../judges/run';
import { judge } from '../../judges/shared';

export const CLIENTS = ['rclone', 'rclone-1.73', 'restic', 'restic-0.18'] as const;
export type Client = (typeof CLIENTS)[number];
export type StorageKind = 'folder' | 'WebDAV' | 'S3' | 'restic';

export class Storage {
  public readonly programs = new Programs('storage');
  public readonly root = join(this.programs.folder, 'root');
  /** The PATH of the Pods: BusyBox, curl and the client. */
  public readonly image = join(this.programs.folder, 'image');
  /** A folder with only the client, for an operator's PATH. */
  public readonly clientFolder = join(this.programs.folder, 'client');
  public variables: Readonly<Record<string, string>> = {};

  public constructor(public readonly kind: StorageKind) {}

  public get tool() {
    return this.kind === 'restic' ? 'restic' : 'rclone';
  }

  public async start(client: Client = this.tool): Promise<void> {
    mkdirSync(join(this.root, 'bucket'), { recursive: true });
    mkdirSync(this.clientFolder);
    await smallImage(this.image);
    for (const folder of [this.image, this.clientFolder]) symlinkSync(judge(client), join(folder, this.tool));
    this.variables = await this.connect();
  }

  public offCluster(retention?: CopyRetention) {
    const secrets = Object.entries(this.variables).map(([name, value]) => [name, SecretValue.unsafePlainText(value)]);
    const props = { secretName: 'store', environment: Object.fromEntries(secrets), retention };
    return this.kind === 'restic'
      ? new ResticRepository({ ...props, image: 'docker.io/restic/restic:0.18.1' })
      : new RcloneRemote({ ...props, image: 'docker.io/rclone/rclone:1.73.3', destination: 'store:bucket/etcd' });
  }

  /** The files that belong to single copies. restic's other files are shared. */
  public files(): readonly string[] {
    return readdirSync(this.root, { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(this.root, path)).isFile())
      .filter((path) => this.kind !== 'restic' || /\/snapshots\/[0-9a-f]{64}$/.test(path))
      .sort();
  }

  /** Uploads a folder with the commands of kvorum 0.4.0, and returns the copy's name. */
  public async uploadWithoutOwner(folder: string, time: Date): Promise<string> {
    const env = { ...this.variables, HOME: this.programs.folder, TZ: 'UTC' };
    const client = (...args: string[]) => must(join(this.clientFolder, this.tool), args, { env });
    if (this.kind === 'restic') {
      if (this.files().length === 0) await client('init');
      const at = `--time=${time.toISOString().slice(0, 19).replace('T', ' ')}`;
      return /snapshot (\w+) saved/.exec(
        await client('backup', '--tag=etcd-backup', '--host=etcd-backup', at, folder),
      )![1]!;
    }
    const pod = `etcd-backup-${Math.floor(time.getTime() / 60_000)}-abcde`;
    await client('copy', '--immutable', folder, `store:bucket/etcd/etcd-backup/${pod}`);
    await client('sync', folder, 'store:bucket/etcd/etcd-backup/latest');
    return pod;
  }

  private async connect(): Promise<Record<string, string>> {
    const remote = (settings: Record<string, string>) =>
      Object.fromEntries(Object.entries(settings).map(([name, value]) => [`RCLONE_CONFIG_STORE_${name}`, value]));
    switch (this.kind) {
      case 'restic':
        return { RESTIC_REPOSITORY: join(this.root, 'bucket/etcd'), RESTIC_PASSWORD: 'only for the test' };
      case 'folder':
        return remote({ TYPE: 'alias', REMOTE: this.root });
      case 'WebDAV':
        return remote({ TYPE: 'webdav', URL: await this.serve('webdav') });
      case 'S3': {
        const ENDPOINT = await this.serve('s3', '--auth-key=test-key,test-secret');
        return remote({
          TYPE: 's3',
          PROVIDER: 'Other',
          ENDPOINT,
          ACCESS_KEY_ID: 'test-key',
          SECRET_ACCESS_KEY: 'test-secret',
        });
      }
    }
  }

  private async serve(protocol: string, ...flags: string[]): Promise<string> {
    const address = `127.0.0.1:${(await freePorts(1))[0]}`;
    this.programs.start('server', judge('rclone-1.73'), [
      'serve',
      protocol,
      this.root,
      `--addr=${address}`,
      '--config=',
      ...flags,
    ]);
    await until('the storage answers', () => fetch(`http://${address}`).then(Boolean, () => false));
    return `http://${address}`;
  }
}
