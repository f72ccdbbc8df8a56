import type { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { BashSource } from '../../core/output/bash-source';
import { checkProps, readProps } from '../../core/schema/props';
import { integer, object, optional, text } from '../../core/schema/schema';
import { CRON_JOB_NAME_PATTERN } from '../patterns';
import { controlPlaneNode, createCronJob } from './cron-job';
import { createCronJobAlerts } from './cron-job-alerts';
import type { EtcdCronJobProps } from './cron-job-props';
import { CRON_JOB_DEFAULTS, CRON_JOB_FIELDS, endpointOfNode, validateCronJob } from './cron-job-props';
import source from './defragmentation.sh';
import type { VolumeMount } from './pod';
import { defaultJobNamespace } from './job-namespace';
import { container, hostPath, scriptContainer, WORK } from './pod';
import { ASK, buildShellScript, NUMBER } from './shell-functions';

/** Props of `EtcdDefragmentation`. */
export interface EtcdDefragmentationProps extends EtcdCronJobProps {
  /**
   * Minute, hour, day of month, month, day of week. Choose a quiet hour.
   *
   * @default 30 1 * * *
   */
  readonly schedule?: string;
  /**
   * A member is defragmented only if at least this percentage of its database is unused.
   *
   * @default 30
   */
  readonly minimumUnused?: number;
  /**
   * The name of the CronJob.
   *
   * @default - the construct's id
   */
  readonly name?: string;
}

const PROPS = object<EtcdDefragmentationProps>({
  ...CRON_JOB_FIELDS,
  schedule: optional(text()),
  minimumUnused: optional(integer({ min: 1, max: 99, unit: '%' })),
  name: optional(text(CRON_JOB_NAME_PATTERN)),
});

const DEFAULTS = { ...CRON_JOB_DEFAULTS, schedule: '30 1 * * *', minimumUnused: 30 } as const;

const PKI: VolumeMount = { name: 'pki', mountPath: '/pki', readOnly: true };

/**
 * A CronJob that defragments an etcd on control-plane nodes, as kubeadm sets it up. An etcd database file never shrinks
 * automatically, and etcd rejects writes when it reaches the quota.
 *
 * A member does not respond while it is defragmented. So members are defragmented one at a time, the leader last, after
 * leadership has moved, and only while all members are healthy. Otherwise nothing is done, and the run fails with the
 * reason. A cluster with fewer than three members would stop, so it is not defragmented. Deckhouse defragments etcd
 * itself.
 */
export class EtcdDefragmentation extends Construct {
  /** The CronJob, for patches. */
  public readonly resource: ApiObject;

  /**
   * @throws KV12xx for invalid props, KV1306 for a schedule, KV4529 for a time zone, KV4502 for an image without a fixed
   * tag, KV4527 for an endpoint on loopback.
   */
  public constructor(scope: Construct, id: string, props: EtcdDefragmentationProps) {
    const path = pathOf(scope, id);
    const named = checkProps(path, PROPS, { name: id, ...readProps(path, props) }, validateCronJob);
    super(scope, id);
    const namespace = named.namespace ?? defaultJobNamespace(this, named.name ?? id);
    const filled = { ...DEFAULTS, name: id, endpoint: endpointOfNode(named.ipFamily), ...named, namespace };
    this.resource = createCronJob(this, 'Resource', { ...filled, program: 'etcd-defragmentation' }, podSpec(filled));
    if (filled.alerts !== undefined)
      createCronJobAlerts(this, [this.resource], { ...filled, ...filled.alerts, urgent: false });
  }
}

type FilledProps = EtcdDefragmentationProps &
  Required<Pick<EtcdDefragmentationProps, keyof typeof DEFAULTS | 'endpoint'>>;

function podSpec(props: FilledProps): Readonly<Record<string, unknown>> {
  const { toolImage: image, node, hostNetwork, pkiPath, endpoint, minimumUnused } = props;
  const values = { WORK: WORK.mountPath, PKI: PKI.mountPath, ENDPOINT: endpoint, MINIMUM_UNUSED: minimumUnused };
  const spec = { name: 'defragment', image, volumeMounts: [WORK, PKI] };
  const resources = { cpu: '50m', memory: '32Mi', memoryLimit: '128Mi' };
  return {
    ...controlPlaneNode(node),
    ...(hostNetwork && { hostNetwork }),
    containers: [container(scriptContainer(spec, DEFRAGMENTATION_SCRIPT, values), resources)],
    volumes: [{ name: WORK.name, emptyDir: { sizeLimit: '16Mi' } }, hostPath(PKI, pkiPath, 'Directory')],
  };
}

const BASH = new BashSource(source);

/** The script that defragments the members, one at a time. */
export const DEFRAGMENTATION_SCRIPT = buildShellScript(
  'etcd-defragmentation',
  [NUMBER, ASK, BASH.definition('sound'), BASH.definition('settle')],
  BASH.body('defragment'),
);
