import { BashSource } from '../../core/output/bash-source';
import { SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { object, optional, required, text } from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import type { ContainerSpec } from '../jobs/pod';
import { buildShellScript } from '../jobs/shell-functions';
import type { CopyRetention, IOffClusterCopy, Transport } from './off-cluster';
import { RETENTION, retentionVariables, toolContainer, validateStorage } from './off-cluster';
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
   * Remote and path, for example `backups:etcd/prod`. The newest backup is in `latest` below it, and each backup also
   * in a separate folder.
   */
  readonly destination: string;
  /**
   * Which of this cluster's copies to keep. The image then needs `/bin/sh`, which the official one has, and the
   * credentials must allow deletion: anybody who takes over the cluster can then also delete its backups.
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
   * `rclone copy` to a folder with the name of the Pod, and `rclone sync` to `latest`; then `rclone purge` for the
   * copies that are not kept.
   */
  public copyTo(transport: Transport): readonly ContainerSpec[] {
    const { container, folder } = transport;
    const place = this.placeOf(transport);
    return [
      // A plain argument cannot contain the time, but the name of a Job's Pod does.
      this.container(transport, ['copy', '--immutable', folder, `${place}/$(POD_NAME)`]),
      this.container({ ...transport, container: `${container}-latest` }, ['sync', folder, `${place}/latest`]),
      ...this.removal({ ...transport, container: 'remove-old-copies' }),
    ];
  }

  /** `rclone copy` from `latest`. */
  public fetchNewest(transport: Transport): readonly ContainerSpec[] {
    return [this.container(transport, ['copy', `${this.placeOf(transport)}/latest`, transport.folder])];
  }

  private removal(transport: Transport): readonly ContainerSpec[] {
    const { retention } = this.props;
    if (retention === undefined) return [];
    const variables = { PLACE: this.placeOf(transport), ...retentionVariables(retention) };
    const command = ['/bin/sh', '-c', buildShellScript('etcd-backup', [], BASH.body('remove_old_copies'))];
    return [toolContainer(transport, this.props, command, variables)];
  }

  private placeOf({ label }: Transport): string {
    return `${this.props.destination}/${label}`;
  }

  private container(transport: Transport, args: readonly string[]): ContainerSpec {
    return toolContainer(transport, this.props, ['rclone', '--log-level=NOTICE', ...args]);
  }
}
