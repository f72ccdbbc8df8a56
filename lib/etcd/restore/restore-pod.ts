import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { Findings } from '../../core/errors/findings';
import { show } from '../../core/errors/format';
import { checkProps, readProps } from '../../core/schema/props';
import { Duration } from '../../core/values/duration';
import { warnOfShell } from '../backup/copy-rules';
import { clusterNameOf } from '../backup/off-cluster';
import { clusterEtcdOf } from '../cluster-etcd';
import { ETCD } from '../codes';
import type { RestoredMember } from '../commands';
import { restoreInPod, serveCommand } from '../commands';
import { validateEtcdImage, validateImage } from '../image';
import { controlPlaneNode } from '../jobs/cron-job';
import type { ContainerSpec } from '../jobs/pod';
import { container, pullSecrets, QUIET_POD } from '../jobs/pod';
import { sizeForQuota } from '../quota';
import { EtcdVersion } from '../version';
import type { EtcdRestorePodProps, FilledRestoreProps } from './restore-props';
import { RESTORE_PROPS } from './restore-props';
import { restoreSource, STORE, validateSource } from './restore-source';
import { isDatabaseOfMember } from './snapshot-path';

export type { EtcdRestorePodProps } from './restore-props';

const CLIENT_PORT = 2379;
// A subfolder of the mount point, because a volume's own entries, such as lost+found, would block a restore.
const DATA_DIR = `${STORE.mountPath}/data`;
const PEER_URL = 'http://127.0.0.1:2380';
const MEMBER: RestoredMember = {
  name: 'restored',
  peerUrl: PEER_URL,
  initialCluster: `restored=${PEER_URL}`,
  token: 'kvorum-restore-pod',
};
/** For etcd's default quota, in GiB. */
const STORE_SIZE = { plain: 5, prepared: 10 } as const;
const MEMORY_LIMIT = '2Gi';
const LIFETIME = '4h';

/**
 * A temporary Pod that serves an etcd snapshot for reading single objects, on the loopback interface of the Pod. It
 * restores into a separate directory and never touches the cluster's etcd: do not use it to restore the cluster. If a
 * restore fails, or restores nothing, the Pod fails, and there is no store to read.
 */
export class EtcdRestorePod extends Construct {
  /** The Pod, for patches. */
  public readonly resource: ApiObject;

  /**
   * @throws KV12xx for invalid props, KV4502 for an image without a fixed tag, KV4503 for an image of another version,
   * KV4512 for a path that cannot provide a snapshot, KV4513 for a snapshot that cannot be decrypted.
   */
  public constructor(scope: Construct, id: string, props: EtcdRestorePodProps) {
    const path = pathOf(scope, id);
    const checked = checkProps(path, RESTORE_PROPS, withDefaults(scope, id, readProps(path, props)), validateValue);
    super(scope, id);
    const { name, namespace } = checked;
    this.resource = new ApiObject(this, 'Resource', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        name,
        ...(namespace !== undefined && { namespace }),
        labels: { 'app.kubernetes.io/name': 'etcd-restore' },
      },
      spec: podSpec(this, checked),
    });
    if (checked.offCluster !== undefined) warnOfShell(this, checked.offCluster);
    if (isDatabaseOfMember(checked)) {
      Findings.of(this).report(ETCD.copyOfMember, {
        message: 'the file is the database of the etcd member on the node, and may change while it is read',
        property: 'snapshotPath',
        given: show(checked.snapshotPath),
      });
    }
    if (this.resource.metadata.namespace === undefined) {
      Findings.of(this).report(ETCD.noNamespace, {
        message: 'the restore Pod has no namespace',
        property: 'namespace',
        fix: "set `namespace: 'recovery'`, or another namespace in which only administrators can exec into Pods",
      });
    }
    if (this.resource.metadata.namespace !== 'kube-system') return;
    Findings.of(this).report(ETCD.restorePodInKubeSystem, {
      message: "the restore Pod is in kube-system, the namespace of the cluster's etcd",
      property: 'namespace',
      given: 'kube-system',
    });
  }
}

/** What is still missing afterwards is reported by the schema. */
function withDefaults(scope: Construct, id: string, props: EtcdRestorePodProps): FilledRestoreProps {
  const etcd = props.version !== undefined && props.image !== undefined ? undefined : clusterEtcdOf(scope);
  const { version = etcd?.version } = props;
  const isSame = EtcdVersion.isEtcdVersion(version) && etcd?.version.compare(version) === 0;
  return { name: id, version, ...(isSame && { image: etcd.image }), ...props } as FilledRestoreProps;
}

function validateValue(props: FilledRestoreProps): readonly Diagnostic[] {
  const { version, image, restoreImage, toolImage } = props;
  return [
    ...validateSource(props),
    ...validateEtcdImage(image, 'image', version),
    ...(restoreImage === undefined ? [] : validateEtcdImage(restoreImage, 'restoreImage', version)),
    ...(toolImage === undefined ? [] : validateImage(toolImage, 'toolImage')),
  ];
}

function podSpec(scope: Construct, props: FilledRestoreProps): Readonly<Record<string, unknown>> {
  const { version, image, restoreImage = image, copiedDatabase: withoutHash } = props;
  const { snapshot, steps, volumeMounts, volumes } = restoreSource(props, clusterNameOf(scope));
  const { storeSize = sizeForQuota(scope, STORE_SIZE[steps.length === 0 ? 'plain' : 'prepared']) } = props;
  const { memoryLimit = MEMORY_LIMIT, lifetime = LIFETIME } = props;
  const resources = { cpu: '100m', memory: '256Mi', memoryLimit };
  const etcdctl = ['etcdctl', `--endpoints=http://127.0.0.1:${CLIENT_PORT}`];
  const restore: ContainerSpec = {
    name: 'restore',
    image: restoreImage,
    command: restoreInPod(version, props.restoreImage, { snapshot, dataDir: DATA_DIR, member: MEMBER, withoutHash }),
    volumeMounts: [STORE, ...volumeMounts],
  };
  return {
    ...QUIET_POD,
    ...pullSecrets(props.imagePullSecrets),
    ...placement(props.nodeName),
    activeDeadlineSeconds: Duration.parse(lifetime).seconds,
    terminationGracePeriodSeconds: 5,
    initContainers: [...steps, restore].map((step) => container(step, resources)),
    containers: [
      container(
        {
          name: 'etcd',
          image,
          command: serveCommand({ dataDir: DATA_DIR, member: MEMBER, clientPort: CLIENT_PORT }),
          volumeMounts: [STORE],
          more: {
            readinessProbe: {
              exec: { command: [...etcdctl, 'endpoint', 'health'] },
              periodSeconds: 5,
              timeoutSeconds: 6,
            },
          },
        },
        resources,
      ),
    ],
    volumes: [{ name: STORE.name, emptyDir: { sizeLimit: storeSize } }, ...volumes],
  };
}

function placement(nodeName: string | undefined): Readonly<Record<string, unknown>> {
  // The node gets the storage's credentials and the decrypted snapshot, so it must be a master.
  if (nodeName === undefined) return controlPlaneNode(undefined);
  // The node may be a master, cordoned, or unhealthy.
  return { nodeName, tolerations: [{ operator: 'Exists' }] };
}
