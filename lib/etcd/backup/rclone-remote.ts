import { BashSource } from '../../core/output/bash-source';
import { SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { object, optional, required, text } from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import type { ContainerSpec } from '../jobs/pod';
import { scriptContainer } from '../jobs/pod';
import { buildShellScript } from '../jobs/shell-functions';
import { CHOOSE_COPY, copyFunctions } from './copy-functions';
import type { CopyRetention, IOffClusterCopy, Transport } from './off-cluster';
import { RETENTION, retentionVariables, toolContainer, UNNAMED_CLUSTER, validateStorage } from './off-cluster';
import source from './rclone.sh';
import type { StorageAccess } from './storage-access';
import { ENVIRONMENT } from './storage-access';

/** Props of `RcloneRemote`. */
export interface RcloneRemoteProps {
  /** The image with `rclone`, pinned to a version tag or a digest. */
  readonly image: string;
  /**
   * A Secret in the namespace of the CronJob with environment variables for rclone: RCLONE_CONFIG_NAME_TYPE and so on,
   * which configure the remote NAME.
   */
  readonly secretName: string;
  /**
   * The variables of that Secret. The backup then creates it, and `fetch-backup.sh` gets them too. Credentials must be
   * SecretValues, whose final line break is dropped.
   *
   * @default - you create the Secret, and export its variables for `fetch-backup.sh`
   */
  readonly environment?: Readonly<Record<string, string | SecretValue>>;
  /**
   * Remote and path, for example `backups:etcd/prod`. Each copy is a folder below it. Several clusters can share it.
   */
  readonly destination: string;
  /**
   * Which of this cluster's copies to keep. The image then needs `/bin/sh`, which the official one has, and the
   * credentials must allow deletion: anybody who takes over the cluster can then also delete its backups. A bucket
   * with versioning keeps the deleted files as old versions.
   *
   * @default - all: delete copies from another place
   */
  readonly retention?: CopyRetention;
}

const PROPS = object<RcloneRemoteProps>({
  image: required(text(IMAGE_PATTERN)),
  secretName: required(text(SUBDOMAIN_PATTERN)),
  destination: required(
    text({
      pattern: /^[A-Za-z0-9_][A-Za-z0-9_-]*:\/?[A-Za-z0-9._=-]+(\/[A-Za-z0-9._=-]+)*$/,
      form: 'an rclone remote and a path, for example backups:etcd/prod',
      maxLength: 512,
    }),
  ),
  environment: optional(ENVIRONMENT),
  retention: optional(RETENTION),
});

const BASH = new BashSource(source);

/** An rclone remote, such as a bucket or a server. It does not encrypt, unless the remote has the type crypt. */
export class RcloneRemote implements IOffClusterCopy {
  /** Always false: rclone copies what it gets. Use `encryption` of the backup. */
  public readonly encrypts = false;
  /** @internal */
  public readonly _access: StorageAccess;
  private readonly props: RcloneRemoteProps;

  /** @throws KV12xx for invalid props, KV4502 for an image without a fixed tag. */
  public constructor(props: RcloneRemoteProps) {
    this.props = checkProps('', PROPS, props, validateStorage);
    this._access = { ...this.props, tool: 'rclone' };
  }

  /**
   * Uploads the owner's file, the folder, and last a file `complete`, to a new folder with the name of the Pod. Then
   * removes the copies that are not kept. No file is ever replaced, because on WebDAV rclone compares only sizes.
   */
  public copyTo(transport: Transport): readonly ContainerSpec[] {
    const { folder, temporary, cluster = UNNAMED_CLUSTER } = transport;
    // The image may have no shell. So each command is a container, and the identity cannot be part of the path.
    const copy = `${this.placeOf(transport)}/clusters/${cluster}/$(POD_NAME)`;
    return [
      this.rclone(transport, '-owner', ['copy', '--include=/owner_*', temporary, copy]),
      this.rclone(transport, '', ['copy', '--immutable', folder, copy]),
      // In the storage, `touch` would send no checksum, and a bucket with Object Lock rejects such an upload.
      this.rclone(transport, '-marker', ['touch', `${temporary}/complete`]),
      this.rclone(transport, '-complete', ['copy', '--include=/complete', temporary, copy]),
      ...this.removal({ ...transport, container: 'remove-old-copies' }, cluster),
    ];
  }

  /** Lists the copies, and downloads the cluster's newest complete one. A container fails if several clusters fit. */
  public fetchNewest(transport: Transport): readonly ContainerSpec[] {
    const { container, folder, temporary, volumeMounts, toolImage = this.props.image } = transport;
    const place = this.placeOf(transport);
    const choose = scriptContainer(
      { name: `${container}-choose`, image: toolImage, volumeMounts },
      buildShellScript('etcd-backup', [copyFunctions('parse_rclone_files'), CHOOSE_COPY], BASH.body('choose')),
      { TMPDIR: temporary, CLUSTER: transport.cluster ?? '', OWNER: transport.owner ?? '' },
    );
    // Unlike `lsf`, `tree` can write to a file without a shell.
    const list = ['tree', '--full-path', '--noindent', '--noreport', `--output=${temporary}/files`, place];
    return [
      this.rclone(transport, '-list', list),
      choose,
      this.rclone(transport, '', ['copy', `--filter-from=${temporary}/filter`, place, folder]),
    ];
  }

  private removal(transport: Transport, cluster: string): readonly ContainerSpec[] {
    const { retention } = this.props;
    if (retention === undefined) return [];
    const variables = { PLACE: this.placeOf(transport), CLUSTER: cluster, ...retentionVariables(retention) };
    const functions = [copyFunctions('read_owner_file', 'parse_rclone_files')];
    const command = ['/bin/sh', '-c', buildShellScript('etcd-backup', functions, BASH.body('remove_old_copies'))];
    return [toolContainer(transport, this.props, command, variables)];
  }

  private placeOf({ label }: Transport): string {
    return `${this.props.destination}/${label}`;
  }

  private rclone(transport: Transport, suffix: string, args: readonly string[]): ContainerSpec {
    const named = { ...transport, container: transport.container + suffix };
    return toolContainer(named, this.props, ['rclone', '--log-level=NOTICE', ...args]);
  }
}
