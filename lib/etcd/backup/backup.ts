import type { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { Findings } from '../../core/errors/findings';
import { show } from '../../core/errors/format';
import { checkProps, readProps } from '../../core/schema/props';
import { ETCD } from '../codes';
import { validateEtcdImage, warnOfPatch } from '../image';
import { createCronJob, validateSchedule } from '../jobs/cron-job';
import { createCronJobAlerts } from '../jobs/cron-job-alerts';
import { endpointOfNode, validateCronJob } from '../jobs/cron-job-props';
import { defaultJobNamespace } from '../jobs/job-namespace';
import { sizeForQuota } from '../quota';
import { backupPod, drillPod } from './backup-pods';
import type { EtcdBackupProps, FilledBackupProps } from './backup-props';
import { BACKUP_DEFAULTS, BACKUP_PROPS, DRILL_DEFAULTS, USUAL_WORK_SIZE } from './backup-props';
import { checkCopy } from './copy-rules';
import { clusterNameOf } from './off-cluster';
import { registerScheduledBackup, removeDefaultBackup } from './scheduled-backup';
import { createStorageSecret } from './storage-access';

/**
 * Backups of an etcd on control-plane nodes, as kubeadm sets it up, or of an external one. A CronJob saves one snapshot per run, restores it,
 * compares it with the member that it came from, and only then stores it. Requires Kubernetes 1.29.
 *
 * A run prunes only after it has stored a verified snapshot, whether or not its off-cluster copy succeeds. The API server's own files (its keys, and the
 * key that encrypts Secrets in etcd) are only included if you set `controlPlaneFiles`.
 */
export class EtcdBackup extends Construct {
  /** The CronJob that saves snapshots. */
  public readonly resource: ApiObject;
  /** The CronJob of the restore drill, if there is one. */
  public readonly drill: ApiObject | undefined;
  /** @internal */
  public readonly _hostPath: string;

  /**
   * @throws KV12xx for invalid props, KV1306 for a schedule, KV4529 for a time zone, KV4502 and KV4503 for images,
   * KV4521 for a folder that belongs to the cluster, KV4527 for an endpoint on loopback, KV4530 for keys that would not be
   * encrypted, KV4524 and KV4525 for a drill that could not work, KV4534 for an option that excludes `external`.
   */
  public constructor(scope: Construct, id: string, props: EtcdBackupProps) {
    // The default may have the same id.
    if (Construct.isConstruct(scope)) removeDefaultBackup(scope);
    const path = pathOf(scope, id);
    const named = checkProps(path, BACKUP_PROPS, { name: id, ...readProps(path, props) }, validateValue);
    super(scope, id);
    const namespace = named.namespace ?? defaultJobNamespace(this, named.name ?? id);
    const endpoint = endpointOfNode(named.ipFamily);
    const filled: FilledBackupProps = {
      ...BACKUP_DEFAULTS,
      name: id,
      workSize: sizeForQuota(this, USUAL_WORK_SIZE, named.external),
      endpoint,
      ...named,
      namespace,
    };
    this._hostPath = filled.hostPath;
    const cluster = clusterNameOf(this);
    this.resource = createCronJob(this, 'Resource', filled, backupPod(filled, cluster));
    const { schedule = DRILL_DEFAULTS.schedule } = filled.drill ?? {};
    const drill = { ...filled, name: `${filled.name}-drill`, schedule };
    this.drill = filled.drill && createCronJob(this, 'Drill', drill, drillPod(filled, cluster));
    if (filled.alerts !== undefined) {
      const cronJobs = [this.resource, ...(this.drill === undefined ? [] : [this.drill])] as const;
      createCronJobAlerts(this, cronJobs, { ...filled, ...filled.alerts, urgent: true });
    }
    createStorageSecret(this, filled.offCluster?._access, this.resource);
    registerScheduledBackup({ cronJob: this.resource, offCluster: filled.offCluster, runsAtCreation: !filled.suspend });
    this.advise(filled);
  }

  private advise({ version, image, hostPath, offCluster, encryption }: FilledBackupProps): void {
    warnOfPatch(this, version, image);
    if (VOLATILE.test(hostPath)) {
      const details = {
        message: `backups in ${hostPath} may be deleted when the node reboots`,
        property: 'hostPath',
        given: show(hostPath),
      };
      Findings.of(this).report(ETCD.volatileFolder, details);
    }
    if (offCluster !== undefined) return checkCopy(this, offCluster, encryption);
    Findings.of(this).report(ETCD.onlyOnTheNode, {
      message: 'no off-cluster copy is configured',
      property: 'offCluster',
    });
  }
}

// Folders used by etcd, the kubelet and the control plane.
const TAKEN = ['/var/lib/etcd', '/etc/kubernetes', '/var/lib/kubelet', '/var/lib/containerd'];

const VOLATILE = /^\/(?:run|tmp|dev|var\/run|var\/tmp)(?:\/|$)/;

function validateValue(props: EtcdBackupProps): readonly Diagnostic[] {
  const { version, image, restoreImage, hostPath, encryption, controlPlaneFiles, drill } = props;
  const plainKeys = {
    message: 'the control plane files contain private keys, but the backup is not encrypted',
    property: 'controlPlaneFiles',
  };
  return [
    ...validateEtcdImage(image, 'image', version),
    ...(restoreImage === undefined ? [] : validateEtcdImage(restoreImage, 'restoreImage', version)),
    ...validateCronJob(props),
    ...validateExternal(props),
    ...validateSchedule(drill?.schedule, 'drill.schedule'),
    ...(controlPlaneFiles !== undefined && encryption === undefined
      ? [{ type: ETCD.plainKeys, details: plainKeys }]
      : []),
    ...TAKEN.filter((taken) => `${hostPath}/`.startsWith(`${taken}/`)).map((taken) => ({
      type: ETCD.backupInTheWay,
      details: { message: `${taken} cannot hold backups`, property: 'hostPath', given: show(hostPath) },
    })),
    ...(drill === undefined ? [] : validateDrill(props)),
  ];
}

function validateExternal(props: EtcdBackupProps): readonly Diagnostic[] {
  if (props.external === undefined) return [];
  return (['endpoint', 'pkiPath', 'hostNetwork'] as const)
    .filter((name) => props[name] !== undefined && props[name] !== false)
    .map((name) =>
      problem(ETCD.optionOfLocalMember, name, `${name} is for a member on the node, but the etcd is external`, {
        given: show(props[name]),
      }),
    );
}

function validateDrill({ encryption, offCluster, node }: EtcdBackupProps): readonly Diagnostic[] {
  const problems: Diagnostic[] = [];
  if (encryption !== undefined && encryption.identity === undefined) {
    const details = {
      message: 'the restore drill has no private key to decrypt the backup',
      property: 'encryption.identitySecretName',
    };
    problems.push({ type: ETCD.drillCannotDecrypt, details });
  }
  if (offCluster === undefined && node === undefined) {
    const details = {
      message: 'the restore drill needs the node that stores the backups, but node is not set',
      property: 'node',
    };
    problems.push({ type: ETCD.drillReadsOneNode, details });
  }
  return problems;
}
