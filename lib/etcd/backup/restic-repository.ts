import { SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkedProps } from '../../core/schema/props';
import { object, optional, required, text } from '../../core/schema/shape';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import type { ContainerSpec } from '../jobs/pod';
import { shellScript } from '../jobs/shell-functions';
import type { CopyRetention, IOffClusterCopy, Transport } from './off-cluster';
import { RETENTION, retentionVariables, toolContainer, toolImageFaults } from './off-cluster';

/** Props of `ResticRepository`. */
export interface ResticRepositoryProps {
  /** The image with `restic` and `/bin/sh`, such as the official one, with a tag of one version or a digest. */
  readonly image: string;
  /**
   * A Secret in the namespace of the CronJob with environment variables for restic: RESTIC_REPOSITORY, RESTIC_PASSWORD,
   * and the credentials of the storage. Keep a copy of the password outside the cluster: without it, the backups of a
   * lost cluster cannot be read.
   */
  readonly secretName: string;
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
  retention: optional(RETENTION),
});

// All versions of restic say it in these words. `--retry-lock` would wait, too, but releases before 0.16 refuse the option.
const IN_TURN = `# in_turn ARGUMENT...: restic, once no other run is in its way. A run that was killed leaves its lock. \`unlock\` removes those of
# dead runs alone: at once where it can see that they are dead, else after half an hour.
in_turn() {
  tries=0
  while :; do
    restic --no-cache unlock > "$TMPDIR/unlock" 2>&1 || true
    if restic --no-cache "$@" 2> "$TMPDIR/why"; then
      cat "$TMPDIR/why" >&2
      return
    fi
    case $(cat "$TMPDIR/why") in
      *'already locked'*) [ "$tries" -lt 210 ] || fail "another run has the repository: $(cat "$TMPDIR/why")" ;;
      *) fail "$(cat "$TMPDIR/why")" ;;
    esac
    tries=$((tries + 1))
    sleep 10
  done
}`;

// The root file system is read-only: no cache, and temporary files go elsewhere.
const BACKUP = `if ! restic --no-cache --no-lock cat config > "$TMPDIR/config" 2> "$TMPDIR/why"; then
  # A place that has a repository is refused: then the first answer says what is wrong.
  restic --no-cache init > "$TMPDIR/init" 2>&1 ||
    fail "the repository cannot be opened: $(cat "$TMPDIR/why" "$TMPDIR/init")"
  echo "etcd-backup: there was no repository, a new one was made"
fi
in_turn backup --tag=etcd-backup --host="$LABEL" "$FOLDER"`;

const FORGET = `set -- --keep-last="$KEEP"
[ "$KEEP_DAYS" = 0 ] || set -- "$@" --keep-within="\${KEEP_DAYS}d"
in_turn forget --prune --tag=etcd-backup --host="$LABEL" --group-by=host "$@"`;

const RESTORE = 'in_turn restore latest --tag=etcd-backup --host="$LABEL" --target="$FOLDER"';

/**
 * A restic repository. It encrypts the backups, and stores equal data only once. The first run creates it if it does
 * not exist.
 */
export class ResticRepository implements IOffClusterCopy {
  /** Always true: restic encrypts everything. */
  public readonly encrypts = true;
  private readonly props: ResticRepositoryProps;

  /** @throws KV12xx for invalid props, KV4502 for an image without a fixed tag. */
  public constructor(props: ResticRepositoryProps) {
    this.props = checkedProps('', PROPS, props, toolImageFaults);
  }

  /** @internal */
  public get _image(): string {
    return this.props.image;
  }

  /** `restic backup` of the folder, with tag and host; then `restic forget` if not all snapshots are kept. */
  public copyTo(transport: Transport): readonly ContainerSpec[] {
    const { folder: FOLDER, label: LABEL } = transport;
    const { retention } = this.props;
    const [lines, kept] =
      retention === undefined ? [BACKUP, {}] : [`${BACKUP}\n${FORGET}`, retentionVariables(retention)];
    const command = ['/bin/sh', '-c', shellScript('etcd-backup', [IN_TURN], lines)];
    return [toolContainer(transport, this.props, command, { FOLDER, LABEL, ...kept })];
  }

  /** `restic restore` of the newest snapshot of this tag and host. */
  public fetchNewest(transport: Transport): readonly ContainerSpec[] {
    const { folder: FOLDER, label: LABEL } = transport;
    const command = ['/bin/sh', '-c', shellScript('etcd-backup', [IN_TURN], RESTORE)];
    return [toolContainer(transport, this.props, command, { FOLDER, LABEL })];
  }
}
