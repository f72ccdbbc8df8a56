/** A real S3 server on loopback, with versioning, Object Lock and keys with policies. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freePorts } from './loopback';
import { Programs } from './programs';
import { must, until } from './run';
import { judge } from './shared';

export const minioJudges = ['minio', 'mc'] as const;

export interface S3Key {
  readonly accessKey: string;
  readonly secretKey: string;
}

/** `locked` is versioned too, and each new version is kept for a day, in compliance mode. */
export type BucketKind = 'plain' | 'versioned' | 'locked';

export interface ObjectVersion {
  readonly key: string;
  readonly versionId: string;
  readonly isDeleteMarker: boolean;
}

export class Minio {
  public static async start(): Promise<Minio> {
    const minio = new Minio(`127.0.0.1:${(await freePorts(1))[0]}`);
    const { programs, address, rootKey } = minio;
    programs.start('minio', 'env', [
      ...['-i', `HOME=${programs.folder}`, 'MINIO_UPDATE=off', 'MINIO_BROWSER=off'],
      ...[`MINIO_ROOT_USER=${rootKey.accessKey}`, `MINIO_ROOT_PASSWORD=${rootKey.secretKey}`],
      ...[judge('minio'), 'server', '--quiet', `--address=${address}`, 'data'],
    ]);
    await until('MinIO is ready', async () => {
      if (programs.lost !== undefined) throw new Error(`${programs.lost}\n${programs.log('minio')}`);
      return (await fetch(`${minio.url}/minio/health/cluster`).catch(() => undefined))?.ok === true;
    });
    return minio;
  }

  /** May do everything. */
  public readonly rootKey: S3Key = { accessKey: 'root-key', secretKey: 'root-secret' };
  private readonly programs = new Programs('minio');

  private constructor(private readonly address: string) {}

  /** The endpoint. It takes any region, and buckets in the path. */
  public get url(): string {
    return `http://${this.address}`;
  }

  public async createBucket(name: string, kind: BucketKind = 'plain'): Promise<void> {
    const flags = { plain: [], versioned: ['--with-versioning'], locked: ['--with-lock'] }[kind];
    await this.mc('mb', ...flags, `s3/${name}`);
    if (kind === 'locked') await this.mc('retention', 'set', '--default', 'compliance', '1d', `s3/${name}`);
  }

  /** Creates a key that has only the rights of an IAM policy. */
  public async createKey(name: string, policy: object): Promise<S3Key> {
    const key = { accessKey: name, secretKey: `secret-of-${name}` };
    const file = join(this.programs.folder, `${name}.json`);
    writeFileSync(file, JSON.stringify(policy));
    await this.mc('admin', 'user', 'add', 's3', name, key.secretKey);
    await this.mc('admin', 'policy', 'create', 's3', name, file);
    await this.mc('admin', 'policy', 'attach', 's3', name, `--user=${name}`);
    return key;
  }

  /** Every version and delete marker in a bucket. The newest of a key comes first. */
  public async versions(bucket: string): Promise<readonly ObjectVersion[]> {
    const lines = (await this.mc('ls', '--json', '--recursive', '--versions', `s3/${bucket}`)).split('\n');
    return lines.filter(Boolean).map((line) => {
      const { key, versionId = 'null', isDeleteMarker = false } = JSON.parse(line);
      return { key, versionId, isDeleteMarker };
    });
  }

  /** Runs MinIO's client with the root key, and returns its output. This server is `s3`: `mc('cat', 's3/BUCKET/KEY')`. */
  public mc(...args: readonly string[]): Promise<string> {
    const MC_HOST_s3 = `http://${this.rootKey.accessKey}:${this.rootKey.secretKey}@${this.address}`;
    return must(judge('mc'), ['--quiet', `--config-dir=${join(this.programs.folder, 'mc')}`, ...args], {
      env: { MC_HOST_s3, MC_UPDATE: 'off', HOME: this.programs.folder },
    });
  }

  public stop(): Promise<void> {
    return this.programs.stop();
  }
}
