/** Real storages for off-cluster copies. */
import { mkdirSync, readdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { SecretValue } from 'kvorum';
import { RcloneRemote, ResticRepository } from 'kvorum/etcd';
import type { CopyRetention } from 'kvorum/etcd';

import { freePorts } from '../../judges/loopback';
import { smallImage } from '../../judges/machine/busybox';
import type { BucketKind } from '../../judges/minio';
import { Programs } from '../../judges/programs';
import { must, until } from '../../judges/run';
import { judge } from '../../judges/shared';
import { Bucket, type Deletes } from './bucket';

export const CLIENTS = ['rclone', 'rclone-1.73', 'restic', 'restic-0.18'] as const;
export type Client = (typeof CLIENTS)[number];
export type StorageKind = 'folder' | 'WebDAV' | 'S3' | 'restic' | 'restic on S3';

export class Storage {
  public readonly programs = new Programs('storage');
  public readonly root = join(this.programs.folder, 'root');
  /** The PATH of the Pods: BusyBox, curl and the client. */
  public readonly image = join(this.programs.folder, 'image');
  /** A folder with only the client, for an operator's PATH. */
  public readonly clientFolder = join(this.programs.folder, 'client');
  /** Only on S3. */
  public bucket: Bucket | undefined;
  private webDavUrl = '';

  public constructor(public readonly kind: StorageKind) {}

  public get tool() {
    return this.kind.startsWith('restic') ? 'restic' : 'rclone';
  }

  public async start(client: Client = this.tool, bucket: BucketKind = 'locked'): Promise<void> {
    mkdirSync(join(this.root, 'bucket'), { recursive: true });
    mkdirSync(this.clientFolder);
    await smallImage(this.image);
    for (const folder of [this.image, this.clientFolder]) symlinkSync(judge(client), join(folder, this.tool));
    if (this.kind === 'WebDAV') await this.serveWebDav();
    if (this.kind.endsWith('S3')) this.bucket = await Bucket.start(bucket, this.tool);
  }

  public async stop(): Promise<void> {
    await this.bucket?.stop();
    await this.programs.stop();
  }

  /** The client's settings. Only S3 has keys with different rights. */
  public variables(deletes: Deletes = 'copies'): Readonly<Record<string, string>> {
    const remote = (settings: Record<string, string>) =>
      Object.fromEntries(Object.entries(settings).map(([name, value]) => [`RCLONE_CONFIG_STORE_${name}`, value]));
    const RESTIC_PASSWORD = 'only for the test';
    if (this.kind === 'restic') return { RESTIC_REPOSITORY: join(this.root, 'bucket/etcd'), RESTIC_PASSWORD };
    if (this.kind === 'folder') return remote({ TYPE: 'alias', REMOTE: this.root });
    if (this.kind === 'WebDAV') return remote({ TYPE: 'webdav', URL: this.webDavUrl });
    const { proxy, keys } = this.bucket!;
    const { accessKey, secretKey } = keys[deletes];
    const REGION = 'eu-central-1';
    if (this.kind === 'S3') {
      const key = { ACCESS_KEY_ID: accessKey, SECRET_ACCESS_KEY: secretKey };
      return remote({ TYPE: 's3', PROVIDER: 'Other', ENDPOINT: proxy.url, REGION, ...key });
    }
    return {
      ...{ RESTIC_REPOSITORY: `s3:${proxy.url}/bucket/etcd`, RESTIC_PASSWORD, AWS_DEFAULT_REGION: REGION },
      ...{ AWS_ACCESS_KEY_ID: accessKey, AWS_SECRET_ACCESS_KEY: secretKey },
    };
  }

  public offCluster(retention: CopyRetention | undefined, deletes: Deletes) {
    const variables = Object.entries(this.variables(deletes));
    const secrets = variables.map(([name, value]) => [name, SecretValue.unsafePlainText(value)]);
    const props = { secretName: 'store', environment: Object.fromEntries(secrets), retention };
    return this.tool === 'restic'
      ? new ResticRepository({ ...props, image: 'docker.io/restic/restic:0.18.1' })
      : new RcloneRemote({ ...props, image: 'docker.io/rclone/rclone:1.73.3', destination: 'store:bucket/etcd' });
  }

  /** The files that belong to single copies. restic's other files are shared. */
  public async files(): Promise<readonly string[]> {
    const paths =
      (await this.bucket?.list())?.current ??
      readdirSync(this.root, { recursive: true, encoding: 'utf8' }).filter((path) =>
        statSync(join(this.root, path)).isFile(),
      );
    return paths.filter((path) => this.tool !== 'restic' || /\/snapshots\/[0-9a-f]{64}$/.test(path)).sort();
  }

  /** Runs the client, which must succeed. */
  public runClient(...args: readonly string[]): Promise<string> {
    const env = { ...this.variables(), HOME: this.programs.folder, TZ: 'UTC' };
    return must(join(this.clientFolder, this.tool), args, { env });
  }

  /** Uploads a folder with the commands of kvorum 0.4.0, and returns the copy's name. */
  public async uploadWithoutOwner(folder: string, time: Date): Promise<string> {
    if (this.kind === 'restic') {
      if ((await this.files()).length === 0) await this.runClient('init');
      const at = `--time=${time.toISOString().slice(0, 19).replace('T', ' ')}`;
      return /snapshot (\w+) saved/.exec(
        await this.runClient('backup', '--tag=etcd-backup', '--host=etcd-backup', at, folder),
      )![1]!;
    }
    const pod = `etcd-backup-${Math.floor(time.getTime() / 60_000)}-abcde`;
    await this.runClient('copy', '--immutable', folder, `store:bucket/etcd/etcd-backup/${pod}`);
    await this.runClient('sync', folder, 'store:bucket/etcd/etcd-backup/latest');
    return pod;
  }

  private async serveWebDav(): Promise<void> {
    const address = `127.0.0.1:${(await freePorts(1))[0]}`;
    this.webDavUrl = `http://${address}`;
    this.programs.start('server', judge('rclone-1.73'), [
      'serve',
      'webdav',
      this.root,
      `--addr=${address}`,
      '--config=',
    ]);
    await until('the storage answers', () => fetch(this.webDavUrl).then(Boolean, () => false));
  }
}
