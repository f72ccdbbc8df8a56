import type { ApiObject } from 'cdk8s';
import { Lazy } from 'cdk8s';
import { Construct } from 'constructs';

import { pathOf } from '../core/construct-path';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import type { Finding } from '../core/errors/finding';
import { Findings } from '../core/errors/findings';
import { LABEL_PATTERN, PLAIN_PATH_PATTERN } from '../core/schema/patterns';
import { checkProps, readProps } from '../core/schema/props';
import { flag, object, optional, required, text } from '../core/schema/schema';
import { Duration } from '../core/values/duration';
import { IMAGE_PATTERN } from '../core/values/image-name';
import type { AgeEncryption } from '../etcd/backup/age-encryption';
import { AGE_ENCRYPTION } from '../etcd/backup/age-encryption';
import { USUAL_WORK_SIZE } from '../etcd/backup/backup-props';
import { backupScript } from '../etcd/backup/backup-script';
import { checkCopy } from '../etcd/backup/copy-rules';
import type { IOffClusterCopy, Transport } from '../etcd/backup/off-cluster';
import { clusterNameOf, OFF_CLUSTER_COPY } from '../etcd/backup/off-cluster';
import { registerScheduledBackup } from '../etcd/backup/scheduled-backup';
import { createStorageSecret } from '../etcd/backup/storage-access';
import { ETCD } from '../etcd/codes';
import { TOOL_IMAGE, validateImage } from '../etcd/image';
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
import { sizeForQuota } from '../etcd/quota';
import { admitsHostPaths, archiveSettingsOf } from './archive-settings';

/** Props of `DeckhouseArchiveCopy`. */
export interface DeckhouseArchiveCopyProps {
  /**
   * An image with `/bin/sh` and the BusyBox tools, pinned to a version tag or a digest.
   *
   * @default docker.io/curlimages/curl:8.14.1
   */
  readonly toolImage?: string;
  /** The storage outside the cluster. */
  readonly offCluster: IOffClusterCopy;
  /**
   * Encrypts the archive before it is copied.
   *
   * @default - none, which is an error unless the storage encrypts (KV4523)
   */
  readonly encryption?: AgeEncryption;
  /**
   * Also copies /etc/kubernetes, as `kubernetes.tar`. It contains the CA keys and the key that decrypts the Secrets
   * in a snapshot. Requires `encryption`, or a storage that encrypts.
   *
   * @default - true if the program sets `apiserver.encryptionEnabled` of control-plane-manager
   */
  readonly withKeys?: boolean;
  /**
   * The folder on the masters in which Deckhouse puts its archive.
   *
   * @default - the program's `etcd.backup.hostPath` of control-plane-manager, or else /var/lib/etcd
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
   * @default - in a cluster, five times `etcd.maxDbSize` and at least 10Gi; without that setting, 40Gi. Outside a cluster, 10Gi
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
   * Namespace of the CronJob. It must allow host paths, as kube-system does.
   *
   * @default - the namespace of the chart, which is then required (KV4532)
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
  toolImage: optional(text(IMAGE_PATTERN)),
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
  toolImage: TOOL_IMAGE,
  maxAge: '26h',
  schedule: '30 1 * * *',
  timeZone: 'Etc/UTC',
  deadline: '1h',
  startingDeadline: '6h',
  memoryLimit: '1Gi',
  suspend: false,
} as const;

type Filled = DeckhouseArchiveCopyProps &
  Required<Pick<DeckhouseArchiveCopyProps, keyof typeof DEFAULTS | 'name' | 'workSize'>>;

const ARCHIVE = 'etcd-backup.tar.gz';
const OUT = `${WORK.mountPath}/out`;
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
   * @throws KV12xx for invalid props, KV1306 for an invalid schedule, KV4529 for an invalid time zone, KV4502 for an
   * image without a fixed tag, KV4530 for `withKeys` without encryption.
   */
  public constructor(scope: Construct, id: string, props: DeckhouseArchiveCopyProps) {
    const path = pathOf(scope, id);
    const named = checkProps(path, PROPS, { name: id, ...readProps(path, props) }, validateValue);
    super(scope, id);
    const filled: Filled = { ...DEFAULTS, name: id, workSize: sizeForQuota(this, USUAL_WORK_SIZE), ...named };
    // The cluster's settings may be added or patched until the synth.
    const part = (key: keyof PodParts): unknown =>
      Lazy.any({ produce: () => podParts({ ...filled, ...this.sourceOf(filled) }, clusterNameOf(this))[key] });
    this.resource = createCronJob(this, 'Resource', filled, {
      ...controlPlaneNode(filled.node),
      initContainers: part('initContainers'),
      containers: part('containers'),
      volumes: part('volumes'),
    });
    createStorageSecret(this, filled.offCluster._access, this.resource);
    // A new cluster has no archive to copy yet.
    registerScheduledBackup({ cronJob: this.resource, offCluster: filled.offCluster, runsAtCreation: false });
    checkCopy(this, filled.offCluster, filled.encryption);
    Findings.of(this).addCheck(() =>
      [...this.validateKeys(filled), ...this.validateNamespace()].map((found): Finding => ({ ...found, scope: this })),
    );
  }

  private sourceOf(props: Filled): Source {
    const settings = archiveSettingsOf(this);
    const { hostPath = settings.hostPath, withKeys = settings.encryptsSecrets && isEncrypted(props) } = props;
    return { hostPath, withKeys };
  }

  private validateKeys(props: Filled): readonly Diagnostic[] {
    if (props.withKeys !== undefined || isEncrypted(props) || !archiveSettingsOf(this).encryptsSecrets) return [];
    const message = 'the cluster encrypts its Secrets, so the copy needs their key, but the copy is not encrypted';
    const fix =
      "set `encryption: new AgeEncryption({ image: 'IMAGE', recipients: ['age1...'] })`. If you keep the key elsewhere, " +
      'set `withKeys: false`';
    return [problem(ETCD.plainKeys, 'encryption', message, { fix })];
  }

  private validateNamespace(): readonly Diagnostic[] {
    const { name, metadata } = this.resource;
    const { namespace } = metadata;
    if (namespace === undefined) {
      const fix =
        `set \`namespace: 'kube-system'\`. If the CronJob ${name} exists already, delete it, and create the storage's Secret ` +
        "in kube-system; or keep both where they are, for example with `namespace: 'default'`";
      return [problem(ETCD.noNamespace, 'namespace', 'the CronJob has no namespace', { fix })];
    }
    if (admitsHostPaths(this, namespace)) return [];
    const message = `its Pods mount a host path, which Deckhouse rejects in the namespace ${namespace}`;
    return [problem(ETCD.rejectedHostPath, 'namespace', message, { given: namespace })];
  }
}

/** What is copied from a master. */
type Source = Required<Pick<DeckhouseArchiveCopyProps, 'hostPath' | 'withKeys'>>;

type PodParts = Readonly<Record<'initContainers' | 'containers' | 'volumes', readonly unknown[]>>;

function isEncrypted({ encryption, offCluster }: DeckhouseArchiveCopyProps): boolean {
  return encryption !== undefined || offCluster.encrypts;
}

function validateValue(props: DeckhouseArchiveCopyProps): readonly Diagnostic[] {
  const { toolImage = TOOL_IMAGE, schedule, timeZone, withKeys } = props;
  const unencrypted = problem(ETCD.plainKeys, 'encryption', 'the keys would be copied unencrypted', {
    fix: 'add encryption, or remove withKeys',
  });
  return [
    ...validateImage(toolImage, 'toolImage'),
    ...validateSchedule(schedule, 'schedule'),
    ...validateTimeZone(timeZone),
    ...(withKeys === true && !isEncrypted(props) ? [unencrypted] : []),
  ];
}

/** The containers that put the archive and the keys into `OUT`. Without age, the storage encrypts them. */
function packingSteps({ toolImage: image, encryption, withKeys }: Filled & Source): readonly ContainerSpec[] {
  const keys = `${encryption === undefined ? OUT : WORK.mountPath}/kubernetes.tar`;
  // Naming the CA key explicitly makes tar fail if it is missing.
  const command = ['tar', '-cf', keys, '-C', '/host', 'etc/kubernetes/pki/ca.key', 'etc/kubernetes'];
  const packKeys = { name: 'pack-keys', image, command, volumeMounts: [WORK, KEYS] };
  if (encryption === undefined) {
    const addArchive = {
      name: 'add-archive',
      image,
      command: ['cp', SOURCE.mountPath, OUT],
      volumeMounts: [WORK, SOURCE],
    };
    return withKeys ? [addArchive, packKeys] : [];
  }
  const encryptKeys = { ...encryption.encrypt(keys, `${OUT}/kubernetes.tar.age`, [WORK]), name: 'encrypt-keys' };
  return [
    encryption.encrypt(SOURCE.mountPath, `${OUT}/${ARCHIVE}.age`, [WORK, SOURCE]),
    ...(withKeys ? [packKeys, encryptKeys] : []),
  ];
}

function podParts(props: Filled & Source, cluster: string | undefined): PodParts {
  const { toolImage, offCluster, hostPath, maxAge, workSize, memoryLimit, name, withKeys } = props;
  const packing = packingSteps(props);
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
    folder: packing.length === 0 ? '/archive' : OUT,
    volumeMounts: packing.length === 0 ? [WORK, SOURCE] : [WORK],
    temporary: `${WORK.mountPath}/tmp`,
    label: name,
    cluster,
  };
  const steps = [check, ...packing, ...offCluster.copyTo(transport)];
  const resources = { cpu: '100m', memory: '128Mi', memoryLimit };
  const containers = steps.map((step) => container(step, resources));
  return {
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
