import { flag, jsonObject, list, object, oneOf, optional, text } from '../../core/schema/schema';

/**
 * Settings of the module node-manager, with the fields of the newest release. Settings that the target release does not
 * have are rejected.
 *
 * @see https://deckhouse.io/modules/node-manager/configuration.html
 */
export interface NodeManagerSettings {
  /**
   * Prefix of the names of created machines.
   *
   * @default - the cluster's prefix
   */
  readonly instancePrefix?: string;
  /**
   * Options of fencing, such as `systemNetworkFallback.systemNetworkName`. Since 1.78. Its fields are not checked.
   *
   * @default - none
   */
  readonly fencing?: Readonly<Record<string, unknown>>;
  /**
   * In an emergency: stop all changes that machine-controller-manager makes to machines.
   *
   * @default false
   */
  readonly mcmEmergencyBrake?: boolean;
  /**
   * In an emergency: stop all changes that Cluster API makes to machines. Since 1.71.
   *
   * @default false
   */
  readonly capiEmergencyBrake?: boolean;
  /**
   * Kill processes before the kernel runs out of memory.
   *
   * Until 1.77.
   *
   * @default true
   */
  readonly earlyOomEnabled?: boolean;
  /**
   * Families of operating systems that nodes can have. Enterprise editions also support `redos`, `rosa`, `astra` and
   * `altlinux`. Until 1.67.
   *
   * @default - ubuntu-lts, centos, debian and opensuse
   */
  readonly allowedBundles?: readonly NodeBundle[];
  /**
   * Kubernetes versions that nodes can have. Until 1.67.
   *
   * @default - 1.27 to 1.31
   */
  readonly allowedKubernetesVersions?: readonly string[];
}

/** A family of operating systems. */
export type NodeBundle = 'ubuntu-lts' | 'centos' | 'debian' | 'opensuse' | 'redos' | 'rosa' | 'astra' | 'altlinux';

/** The schema of the module's settings, in the format of the newest release. */
export const NODE_MANAGER = object<NodeManagerSettings>({
  instancePrefix: optional(text(), { change: 'replaces nodes' }),
  fencing: optional(jsonObject(), { since: '1.78' }),
  mcmEmergencyBrake: optional(flag(), { platformDefault: 'false' }),
  capiEmergencyBrake: optional(flag(), { since: '1.71', platformDefault: 'false' }),
  earlyOomEnabled: optional(flag(), { until: '1.77', settings: [1, 2], platformDefault: 'true', instead: 'remove it' }),
  allowedBundles: optional(
    list(oneOf<NodeBundle>(['ubuntu-lts', 'centos', 'debian', 'opensuse', 'redos', 'rosa', 'astra', 'altlinux'])),
    { until: '1.67', settings: [1, 1], instead: 'remove it' },
  ),
  allowedKubernetesVersions: optional(list(text({ pattern: /^1\.\d+$/, form: 'a Kubernetes minor such as 1.29' })), {
    until: '1.67',
    settings: [1, 1],
    instead: 'remove it',
  }),
});
