import { BashSource } from '../../core/output/bash-source';
import { SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { object, optional, required, text } from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import type { ContainerSpec } from '../jobs/pod';
import { buildShellScript } from '../jobs/shell-functions';
import { CHOOSE_COPY, copyFunctions } from './copy-functions';
import type { CopyRetention, IOffClusterCopy, Transport } from './off-cluster';
import { RETENTION, retentionVariables, toolContainer, UNNAMED_CLUSTER, validateStorage } from './off-cluster';
import source from './restic.sh';
import type { StorageAccess } from './storage-access';
import { ENVIRONMENT } from './storage-access';

/** Props of `ResticRepository`. */
export interface ResticRepositoryProps {
  /** The image with `restic` and `/bin/sh`, such as the official one, pinned to a version tag or a digest. */
  readonly image: string;
  /**
   * A Secret in the namespace of the CronJob with environment variables for restic: RESTIC_REPOSITORY, RESTIC_PASSWORD,
   * and the credentials of the storage. Keep a copy of the password outside the cluster: without it, the backups of a
   * lost cluster cannot be read.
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
   * Which of this cluster's snapshots to keep in the repository. The others are forgotten and pruned, so the
   * credentials must allow deletion: anybody who takes over the cluster can then also delete its backups.
   *
   * @default - all: forget snapshots from another place
   */
  readonly retention?: CopyRetention;
}

const PROPS = object<ResticRepositoryProps>({
  image: required(text(IMAGE_PATTERN)),
  secretName: required(text(SUBDOMAIN_PATTERN)),
  environment: optional(ENVIRONMENT),
  retention: optional(RETENTION),
});

const BASH = new BashSource(source);

/**
 * A restic repository. It encrypts the backups, and stores equal data only once. The first run creates it if it does
 * not exist.
 */
export class ResticRepository implements IOffClusterCopy {
  /** Always true: restic encrypts everything. */
  public readonly encrypts = true;
  /** @internal */
  public readonly _access: StorageAccess;
  private readonly props: ResticRepositoryProps;

  /** @throws KV12xx for invalid props, KV4502 for an image without a fixed tag. */
  public constructor(props: ResticRepositoryProps) {
    this.props = checkProps('', PROPS, props, validateStorage);
    this._access = { ...this.props, tool: 'restic' };
  }

  /** `restic backup` of the folder, with the owner in its host name; then `restic forget` if not all snapshots are kept. */
  public copyTo(transport: Transport): readonly ContainerSpec[] {
    const { folder: FOLDER, label: LABEL, cluster: CLUSTER = UNNAMED_CLUSTER } = transport;
    const { retention } = this.props;
    const [lines, kept] =
      retention === undefined
        ? [BASH.body('backup'), {}]
        : [`${BASH.body('backup')}\n${BASH.body('forget')}`, retentionVariables(retention)];
    const command = shellCommand([copyFunctions('read_owner_file')], lines);
    return [toolContainer(transport, this.props, command, { FOLDER, LABEL, CLUSTER, ...kept })];
  }

  /** `restic restore` of the cluster's newest snapshot. The container fails if several clusters fit. */
  public fetchNewest(transport: Transport): readonly ContainerSpec[] {
    const { folder: FOLDER, label: LABEL, cluster: CLUSTER = '', owner: OWNER = '' } = transport;
    const command = shellCommand([copyFunctions('parse_restic_snapshots'), CHOOSE_COPY], BASH.body('restore'));
    return [toolContainer(transport, this.props, command, { FOLDER, LABEL, CLUSTER, OWNER })];
  }
}

function shellCommand(functions: readonly string[], body: string): readonly string[] {
  const locking = [BASH.definition('are_locks_abandoned'), BASH.definition('in_turn')];
  return ['/bin/sh', '-c', buildShellScript('etcd-backup', [...locking, ...functions], body)];
}
