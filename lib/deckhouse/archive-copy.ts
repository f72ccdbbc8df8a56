import type { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';

import { pathOf } from '../core/construct-path';
import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { LABEL_PATTERN, PLAIN_PATH_PATTERN } from '../core/schema/patterns';
import { checkProps, readProps } from '../core/schema/props';
import { flag, object, optional, required, text } from '../core/schema/schema';
import { Duration } from '../core/values/duration';
import { IMAGE_PATTERN } from '../core/values/image-name';
import type { AgeEncryption } from '../etcd/backup/age-encryption';
import { AGE_ENCRYPTION } from '../etcd/backup/age-encryption';
import { backupScript } from '../etcd/backup/backup-script';
import { warnOfCopy } from '../etcd/backup/copy-rules';
import type { IOffClusterCopy, Transport } from '../etcd/backup/off-cluster';
import { clusterNameOf, OFF_CLUSTER_COPY } from '../etcd/backup/off-cluster';
import { registerScheduledBackup } from '../etcd/backup/scheduled-backup';
import { createStorageSecret } from '../etcd/backup/storage-access';
import { validateImage } from '../etcd/image';
import {
  controlPlaneNode,
  createCronJob,
  TIME_ZONE_PATTERN,
  validateSchedule,
  validateTimeZone,
} from '../etcd/jobs/cron-job';
import type { ContainerSpec, VolumeMount } from '../etcd/jobs/pod';
import { container, scriptContainer, WORK } from '../etcd/jobs/pod';
import { CRON_JOB_NAME_PATTERN, SIZE_PATTERN, SPAN_PATTERN } from '../etcd/patterns';

/** Props of `DeckhouseArchiveCopy`. */
export interface DeckhouseArchiveCopyProps {
  /** An image with `/bin/sh` and the BusyBox tools, pinned to a version tag or a digest. */
  readonly toolImage: string;
  /** The storage outside the cluster. */
  readonly offCluster: IOffClusterCopy;
  /**
   * Encrypts the archive before it is copied.
   *
   * @default - none: encryption is left to the storage, with a warning if the storage does not encrypt
   */
  readonly encryption?: AgeEncryption;
  /**
   * Also copies /etc/kubernetes, as `kubernetes.tar.age`. It contains the CA keys and the key that decrypts the Secrets
   * in a snapshot. Requires `encryption`.
   *
   * @default false
   */
  readonly withKeys?: boolean;
  /**
   * The folder on the masters in which Deckhouse puts its archive: the setting `etcd.backup.hostPath` of
   * control-plane-manager. Prefer a folder outside etcd's data directory.
   *
   * @default /var/lib/etcd
   */
  readonly hostPath?: string;
  /**
   * Maximum age of the archive. If it is older, Deckhouse has stopped making backups, and the run fails.
   *
   * @default 26h
   */
  readonly maxAge?: string;
  /**
   * Minute, hour, day of month, month, day of week. Choose a time after the setting `etcd.backup.cronSchedule`.
   *
   * @default 30 1 * * *
   */
  readonly schedule?: string;
  /**
   * Time zone of the schedule.
   *
   * @default Etc/UTC
   */
  readonly timeZone?: string;
  /**
   * The host name of the master whose archive is copied, a value of `kubernetes.io/hostname`.
   *
   * @default - any master, chosen for each run: every master makes its own archive
   */
  readonly node?: string;
  /**
   * Time limit of a run. A run that exceeds it is stopped and has failed.
   *
   * @default 1h
   */
  readonly deadline?: string;
  /**
   * Maximum delay of the start of a run.
   *
   * @default 6h
   */
  readonly startingDeadline?: string;
  /**
   * Disk space for a run: twice the size of the database.
   *
   * @default 10Gi
   */
  readonly workSize?: string;
  /**
   * Memory limit of each container.
   *
   * @default 1Gi
   */
  readonly memoryLimit?: string;
  /**
   * Name of the CronJob, and label of the copies.
   *
   * @default - the construct's id
   */
  readonly name?: string;
  /**
   * Namespace of the CronJob.
   *
   * @default - the namespace of the chart
   */
  readonly namespace?: string;
  /**
   * Suspends the schedule.
   *
   * @default false
   */
  readonly suspend?: boolean;
}

const PROPS = object<DeckhouseArchiveCopyProps>({
  toolImage: required(text(IMAGE_PATTERN)),
  offCluster: required(OFF_CLUSTER_COPY),
  encryption: optional(AGE_ENCRYPTION),
  withKeys: optional(flag()),
  hostPath: optional(text(PLAIN_PATH_PATTERN)),
  maxAge: optional(text(SPAN_PATTERN)),
  schedule: optional(text()),
  timeZone: optional(text(TIME_ZONE_PATTERN)),
  node: optional(text(LABEL_PATTERN)),
  deadline: optional(text(SPAN_PATTERN)),
  startingDeadline: optional(text(SPAN_PATTERN)),
  workSize: optional(text(SIZE_PATTERN)),
  memoryLimit: optional(text(SIZE_PATTERN)),
  name: optional(text(CRON_JOB_NAME_PATTERN)),
  namespace: optional(text(LABEL_PATTERN)),
  suspend: optional(flag()),
});

const DEFAULTS = {
  hostPath: '/var/lib/etcd',
  maxAge: '26h',
  schedule: '30 1 * * *',
  timeZone: 'Etc/UTC',
  deadline: '1h',
  startingDeadline: '6h',
  workSize: '10Gi',
  memoryLimit: '1Gi',
  suspend: false,
} as const;

type Filled = DeckhouseArchiveCopyProps & Required<Pick<DeckhouseArchiveCopyProps, keyof typeof DEFAULTS | 'name'>>;

const ARCHIVE = 'etcd-backup.tar.gz';
const KEYS: VolumeMount = { name: 'keys', mountPath: '/host/etc/kubernetes', readOnly: true };
const SOURCE: VolumeMount = { name: 'archive', mountPath: `/archive/${ARCHIVE}`, readOnly: true };

/**
 * A CronJob that copies the etcd archive, which Deckhouse creates on every master, to storage outside the cluster.
 * Deckhouse overwrites a single archive on each master and does not verify it. Each run first checks that the archive
 * is recent and, using the hash that etcd appends, that it contains a complete snapshot.
 */
export class DeckhouseArchiveCopy extends Construct {
  /** The CronJob, for patches. */
  public readonly resource: ApiObject;

  /**
   * @throws KV12xx for invalid props and for `withKeys` without `encryption`, KV1306 for an invalid schedule, KV4529
   * for an invalid time zone, KV4502 for an image without a fixed tag.
   */
  public constructor(scope: Construct, id: string, props: DeckhouseArchiveCopyProps) {
    const path = pathOf(scope, id);
    const named = checkProps(path, PROPS, { name: id, ...readProps(path, props) }, validateValue);
    super(scope, id);
    const filled: Filled = { ...DEFAULTS, name: id, ...named };
    this.resource = createCronJob(this, 'Resource', filled, podSpec(filled, clusterNameOf(this)));
    createStorageSecret(this, filled.offCluster._access, this.resource);
    // A new cluster has no archive to copy yet.
    registerScheduledBackup({ cronJob: this.resource, offCluster: filled.offCluster, runsAtCreation: false });
    warnOfCopy(this, filled.offCluster, filled.encryption);
  }
}

function validateValue({
  toolImage,
  schedule,
  timeZone,
  withKeys,
  encryption,
}: DeckhouseArchiveCopyProps): readonly Diagnostic[] {
  const unencrypted = problem(CORE.requiredField, 'encryption', 'the keys would be copied unencrypted', {
    fix: 'add encryption, or remove withKeys',
  });
  return [
    ...validateImage(toolImage, 'toolImage'),
    ...validateSchedule(schedule, 'schedule'),
    ...validateTimeZone(timeZone),
    ...(withKeys === true && encryption === undefined ? [unencrypted] : []),
  ];
}

/** The containers that add the encrypted keys to the files to copy. */
function keySteps(image: string, encryption: AgeEncryption): readonly ContainerSpec[] {
  const archive = `${WORK.mountPath}/kubernetes.tar`;
  // Naming the CA key explicitly makes tar fail if it is missing.
  const command = ['tar', '-cf', archive, '-C', '/host', 'etc/kubernetes/pki/ca.key', 'etc/kubernetes'];
  return [
    { name: 'pack-keys', image, command, volumeMounts: [WORK, KEYS] },
    { ...encryption.encrypt(archive, `${WORK.mountPath}/out/kubernetes.tar.age`, [WORK]), name: 'encrypt-keys' },
  ];
}

function podSpec(props: Filled, cluster: string | undefined): Readonly<Record<string, unknown>> {
  const {
    toolImage,
    offCluster,
    encryption,
    hostPath,
    maxAge,
    node,
    workSize,
    memoryLimit,
    name,
    withKeys = false,
  } = props;
  const check = scriptContainer(
    { name: 'check', image: toolImage, volumeMounts: [WORK, SOURCE] },
    backupScript('archive'),
    {
      WORK: WORK.mountPath,
      ARCHIVE: SOURCE.mountPath,
      MAX_AGE: Duration.parse(maxAge).seconds,
      MASTER_ADDRESS: '$(HOST_IP)',
    },
  );
  const transport: Transport = {
    container: 'copy-off-cluster',
    folder: encryption === undefined ? '/archive' : `${WORK.mountPath}/out`,
    volumeMounts: encryption === undefined ? [WORK, SOURCE] : [WORK],
    temporary: `${WORK.mountPath}/tmp`,
    label: name,
    cluster,
  };
  const steps = [
    check,
    ...(encryption === undefined
      ? []
      : [encryption.encrypt(SOURCE.mountPath, `${WORK.mountPath}/out/${ARCHIVE}.age`, [WORK, SOURCE])]),
    ...(withKeys ? keySteps(toolImage, encryption!) : []),
    ...offCluster.copyTo(transport),
  ];
  const resources = { cpu: '100m', memory: '128Mi', memoryLimit };
  const containers = steps.map((step) => container(step, resources));
  return {
    ...controlPlaneNode(node),
    initContainers: containers.slice(0, -1),
    containers: containers.slice(-1),
    volumes: [
      { name: WORK.name, emptyDir: { sizeLimit: workSize } },
      // Mount only the file: its folder may be etcd's data directory.
      { name: SOURCE.name, hostPath: { path: `${hostPath}/${ARCHIVE}`, type: 'File' } },
      ...(withKeys ? [{ name: KEYS.name, hostPath: { path: '/etc/kubernetes', type: 'Directory' } }] : []),
    ],
  };
}
