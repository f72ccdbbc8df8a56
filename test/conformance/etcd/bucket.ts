/** A bucket on a real S3 server, with the keys that the manual describes. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { Minio } from '../../judges/minio';
import type { BucketKind, S3Key } from '../../judges/minio';
import { StrictS3 } from '../../judges/strict-s3';

const NAME = 'bucket';
const MANUAL = readFileSync(join(__dirname, '../../../docs/constructs/etcd-backup-storage.md'), 'utf8');
const [POLICY, FOR_RETENTION] = [...MANUAL.matchAll(/```jsonc([^`]+)```/g)].map(([, text]) =>
  JSON.parse(text!.replaceAll('etcd-backups', NAME)),
);
const WITHOUT_LOCKS = POLICY.Statement.slice(0, -1);

/** What a key may delete. With `locks`, restic may remove its locks, and rclone nothing. */
export type Deletes = 'nothing' | 'locks' | 'copies';

export class Bucket {
  public static async start(kind: BucketKind, tool: 'rclone' | 'restic'): Promise<Bucket> {
    const minio = await Minio.start();
    await minio.createBucket(NAME, kind);
    const actions = [...POLICY.Statement, FOR_RETENTION].flatMap(({ Action }) => Action);
    const usual = tool === 'restic' ? POLICY.Statement : WITHOUT_LOCKS;
    const createKey = (name: Deletes, Statement: object[]) => minio.createKey(name, { ...POLICY, Statement });
    const [nothing, locks, copies] = await Promise.all([
      createKey('nothing', WITHOUT_LOCKS),
      createKey('locks', usual),
      createKey('copies', [...usual, FOR_RETENTION]),
    ]);
    return new Bucket(kind, minio, await StrictS3.start(minio.url, kind, actions), { nothing, locks, copies });
  }

  private constructor(
    public readonly kind: BucketKind,
    private readonly minio: Minio,
    public readonly proxy: StrictS3,
    public readonly keys: Readonly<Record<Deletes, S3Key>>,
  ) {}

  /** The paths of the objects that are not deleted, and of all that still have a version with data. */
  public async list(): Promise<Readonly<Record<'current' | 'recoverable', readonly string[]>>> {
    const versions = Map.groupBy(await this.minio.versions(NAME), ({ key }) => `${NAME}/${key}`);
    const paths = [...versions.keys()];
    return {
      current: paths.filter((path) => !versions.get(path)![0]!.isDeleteMarker),
      recoverable: paths.filter((path) => versions.get(path)!.some(({ isDeleteMarker }) => !isDeleteMarker)),
    };
  }

  public stop(): Promise<void> {
    this.proxy.stop();
    return this.minio.stop();
  }
}
