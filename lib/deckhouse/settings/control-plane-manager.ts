import { flag, integer, list, object, oneOf, optional, text } from '../../core/schema/schema';
import { NETWORK_FORM } from '../../core/values/ip';
import type { KubernetesMinor, NewerKubernetesMinor } from '../kubernetes-version';
import { kubernetesVersion } from '../kubernetes-version';
import type { ApiserverSettings } from './control-plane-manager-apiserver';
import { APISERVER } from './control-plane-manager-apiserver';
import { CPU_REQUEST, MEMORY_REQUEST } from './patterns';

/** Daily backups of etcd on each master. */
export interface EtcdBackupSettings {
  /** Whether backups are made.
   *
   * @default true
   */
  readonly enabled?: boolean;
  /**
   * Schedule: five cron fields, in the time zone of kube-controller-manager.
   *
   * @default '0 0 * * *'
   */
  readonly cronSchedule?: string;
  /**
   * Folder for the backups on the masters.
   *
   * @default '/var/lib/etcd'
   */
  readonly hostPath?: string;
}

/** Defragmentation of etcd, one member at a time. */
export interface EtcdDefragSettings {
  /**
   * Whether etcd is defragmented.
   *
   * @default - true with 3 masters and more, and with 2 masters and an arbiter; otherwise false
   */
  readonly enabled?: boolean;
  /**
   * Schedule: five cron fields with numbers, `*`, `-`, `,` and `/`, in UTC.
   *
   * @default '0 1 * * *'
   */
  readonly cronSchedule?: string;
}

/** Options of etcd. */
export interface EtcdSettings {
  /**
   * Size limit of the database in bytes, 536870912 (512 MiB) to 8589934592 (8 GiB).
   *
   * @default - depends on the master's memory: 2 GiB up to 16 GB, 1 GB more for each further 8 GB, at most 8 GB
   */
  readonly maxDbSize?: number;
  /**
   * Names of members that Deckhouse did not create and must not remove. Until 1.69.
   *
   * @default - none
   */
  readonly externalMembersNames?: readonly string[];
  /**
   * Daily backups. Since 1.70. Before, backups are made too, but cannot be configured.
   *
   * @default - every night
   */
  readonly backup?: EtcdBackupSettings;
  /**
   * Defragmentation. Since 1.77.
   *
   * @default - every night, if the quorum has a member to spare
   */
  readonly defrag?: EtcdDefragSettings;
}

/** Resource requests of all control plane Pods on a node together. */
export interface ControlPlaneRequests {
  /**
   * CPU: a number of cores, or a string such as `500m`.
   *
   * @default - the Deckhouse default
   */
  readonly cpu?: number | string;
  /**
   * Memory, for example `512Mi`.
   *
   * @default - the Deckhouse default
   */
  readonly memory?: string;
}

/** The networks of a cluster. Each field takes precedence over the one of the same name in ClusterConfiguration. */
export interface ClusterNetworkSettings {
  /**
   * The Pod network, in IPv4. It cannot be changed later.
   *
   * @default - as in ClusterConfiguration; `MultiMasterCluster` sets 10.111.0.0/16
   */
  readonly podSubnetCIDR?: string;
  /**
   * The Service network, in IPv4. It cannot be changed later.
   *
   * @default - as in ClusterConfiguration; `MultiMasterCluster` sets 10.222.0.0/16
   */
  readonly serviceSubnetCIDR?: string;
  /**
   * The prefix length of each node's Pod network, as a string. It cannot be changed later.
   *
   * @default - as in ClusterConfiguration, otherwise 24
   */
  readonly podSubnetNodeCIDRPrefix?: string;
  /**
   * The cluster's DNS domain.
   *
   * @default - as in ClusterConfiguration, otherwise cluster.local
   */
  readonly clusterDomain?: string;
}

/** The format of `podSubnetNodeCIDRPrefix`. */
export const NODE_PREFIX = text({
  pattern: /^(3[0-2]|[12]?\d)$/,
  form: "a number from 0 to 32 as a string, for example '24'",
});

/** Key algorithm of new certificates. The CA is not reissued. */
export type EncryptionAlgorithm = 'RSA-2048' | 'RSA-3072' | 'RSA-4096' | 'ECDSA-P256';

/**
 * Settings of the module control-plane-manager, with the fields of the newest release. For older releases they are
 * converted; settings that a release does not have are rejected.
 *
 * @see https://deckhouse.io/modules/control-plane-manager/configuration.html
 */
export interface ControlPlaneManagerSettings {
  /**
   * Options of the API server.
   *
   * @default - the Deckhouse default
   */
  readonly apiserver?: ApiserverSettings;
  /**
   * Options of etcd.
   *
   * @default - the Deckhouse default
   */
  readonly etcd?: EtcdSettings;
  /**
   * Time without a report after which a node counts as lost, in seconds. The kubelet reports every quarter of it, the
   * controller checks every eighth of it.
   *
   * @default 40
   */
  readonly nodeMonitorGracePeriodSeconds?: number;
  /**
   * Time after which Pods of a lost node are evicted, in seconds. Restart running Pods to apply a change to them.
   *
   * @default 300
   */
  readonly failedNodePodEvictionTimeoutSeconds?: number;
  /**
   * Kubernetes feature gates to enable. Deckhouse leaves out gates that the version does not have, with an alert.
   * Since 1.74.
   *
   * @default - none
   */
  readonly enabledFeatureGates?: readonly string[];
  /**
   * Link root's ~/.kube/config on the masters to the administrator's kubeconfig. Requires the module user-authz.
   * Since 1.76.
   *
   * @default true
   */
  readonly rootKubeconfigSymlink?: boolean;
  /**
   * Key algorithm of the control plane's certificates. Since 1.77. From 1.70 on it is `encryptionAlgorithm` in
   * ClusterConfiguration.
   *
   * @default - as in ClusterConfiguration, otherwise RSA-2048
   */
  readonly encryptionAlgorithm?: EncryptionAlgorithm;
  /**
   * Resource requests of all control plane Pods on a node together. Since 1.77. Before, it is
   * `modules.resourcesRequests.controlPlane` of the module global.
   *
   * @default - the Deckhouse default
   */
  readonly resourcesRequests?: ControlPlaneRequests;
  /**
   * The cluster's Kubernetes version. `Default`: the default version of the release. Since 1.78. Before, it is
   * `kubernetesVersion` in ClusterConfiguration.
   *
   * @default - as in ClusterConfiguration
   */
  readonly kubernetesVersion?: KubernetesMinor | NewerKubernetesMinor | 'Default';
  /**
   * The cluster's networks and DNS domain. Since 1.78. Before, they are in ClusterConfiguration.
   *
   * @default - as in ClusterConfiguration
   */
  readonly network?: ClusterNetworkSettings;
}

const PART = '(\\*(\\/\\d+)?|\\d+(-\\d+)?(\\/\\d+)?(,\\d+(-\\d+)?(\\/\\d+)?)*)';

/** The schema of the module's settings, in the format of the newest release. */
export const CONTROL_PLANE_MANAGER = object<ControlPlaneManagerSettings>({
  apiserver: optional(APISERVER, { change: 'restarts the control plane' }),
  etcd: optional(
    object<EtcdSettings>({
      maxDbSize: optional(integer({ min: 536870912, max: 8589934592, unit: 'bytes' }), {
        change: 'restarts the control plane',
      }),
      externalMembersNames: optional(
        list(text({ pattern: /^[0-9a-zA-Z.:/-]+$/, form: 'letters, digits and . : / -' })),
        {
          until: '1.69',
          settings: [1, 1],
          instead:
            'remove it, and move such members out of the cluster first: Deckhouse removes every etcd member that is not a master or the arbiter',
        },
      ),
      backup: optional(
        object<EtcdBackupSettings>({
          enabled: optional(flag(), { platformDefault: 'true' }),
          cronSchedule: optional(text(), { platformDefault: '0 0 * * *' }),
          hostPath: optional(text(), { platformDefault: '/var/lib/etcd' }),
        }),
        { since: '1.70', instead: 'remove it: before 1.70 backups are made every night and cannot be configured' },
      ),
      defrag: optional(
        object<EtcdDefragSettings>({
          enabled: optional(flag()),
          cronSchedule: optional(
            text({
              pattern: new RegExp(`^${PART}(\\s+${PART}){4}$`),
              form: 'five cron fields of numbers, `*`, `-`, `,` and `/`, without names',
            }),
            { platformDefault: '0 1 * * *' },
          ),
        }),
        { since: '1.77' },
      ),
    }),
  ),
  // This becomes a controller manager flag, and a quarter of the value goes into each kubelet's configuration.
  nodeMonitorGracePeriodSeconds: optional(integer({ unit: 's' }), {
    platformDefault: '40',
    change: 'restarts the control plane and kubelet',
  }),
  // It becomes flags of the API servers.
  failedNodePodEvictionTimeoutSeconds: optional(integer({ unit: 's' }), {
    platformDefault: '300',
    change: 'restarts the control plane, for new Pods',
  }),
  enabledFeatureGates: optional(
    list(text({ pattern: /^[a-zA-Z][a-zA-Z0-9]*$/, form: 'the name of a feature gate: letters and digits' })),
    {
      since: '1.74',
      change: 'restarts the control plane and kubelet',
    },
  ),
  rootKubeconfigSymlink: optional(flag(), { since: '1.76', platformDefault: 'true' }),
  encryptionAlgorithm: optional(oneOf<EncryptionAlgorithm>(['RSA-2048', 'RSA-3072', 'RSA-4096', 'ECDSA-P256']), {
    since: '1.77',
    platformDefault: 'RSA-2048',
    // The components get new certificates.
    change: 'restarts the control plane',
    instead: 'from 1.70 to 1.76 use encryptionAlgorithm of ClusterConfiguration; before, it cannot be set',
  }),
  resourcesRequests: optional(
    object<ControlPlaneRequests>({ cpu: optional(CPU_REQUEST), memory: optional(MEMORY_REQUEST) }),
    {
      since: '1.77',
      change: 'restarts the control plane',
      instead: 'before 1.77 use modules.resourcesRequests.controlPlane in the settings of the module global',
    },
  ),
  kubernetesVersion: optional(kubernetesVersion('Default'), {
    change: 'upgrades Kubernetes',
    since: '1.78',
    instead: 'before 1.78 use kubernetesVersion of ClusterConfiguration',
  }),
  // The lock records these as fields of ClusterConfiguration, so that moving a value here does not show as a change.
  network: optional(
    object<ClusterNetworkSettings>({
      podSubnetCIDR: optional(text(NETWORK_FORM)),
      serviceSubnetCIDR: optional(text(NETWORK_FORM)),
      podSubnetNodeCIDRPrefix: optional(NODE_PREFIX),
      clusterDomain: optional(text({ pattern: /^[\w.-]+$/, form: 'letters, digits and . _ -' })),
    }),
    { since: '1.78', instead: 'before 1.78 use the fields of ClusterConfiguration: `install` of Deckhouse' },
  ),
});
