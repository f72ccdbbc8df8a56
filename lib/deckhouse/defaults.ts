import { AuditPolicy } from '../audit/policy';
import { KvorumError, raise } from '../core/errors/error';
import { defineFinding } from '../core/errors/finding-type';
import { withoutAbsent } from '../core/schema/fields-at';
import { isPlain } from '../core/schema/type-guards';
import type { ClusterContext } from '../roles/cluster-context';
import type { DistributionInput } from '../roles/roles';
import type { AuditLogOptions } from './audit/audit-options';
import type { DeckhouseProps } from './deckhouse-props';
import type { InstallOptions } from './dhctl/install-options';
import type { DeckhouseRelease } from './release';
import type { InitConfigurationProps } from './resources/dhctl-documents';
import type { ControlPlaneManagerSettings } from './settings/control-plane-manager';
import type { GlobalModuleSettings } from './settings/global';

/** The settings of a cluster's modules. */
export interface ClusterSettings {
  readonly global: GlobalModuleSettings;
  readonly controlPlaneManager: ControlPlaneManagerSettings;
}

/**
 * Merges the program's settings over the defaults that an operator of a highly available cluster would set explicitly.
 *
 * - `highAvailability`: if it is unset, Deckhouse follows the current number of masters, and scales its components down
 *   during a repair that temporarily leaves one master. It is also written for a single master, so that growing to three
 *   changes one line.
 * - `basicAuditPolicyEnabled` and `etcd.backup.enabled` match the Deckhouse defaults. They are written so that
 *   disabling one shows up in a review.
 */
export function withDefaults(
  context: ClusterContext,
  release: DeckhouseRelease,
  props: DeckhouseProps,
  { endpoint, etcd: ofCluster }: DistributionInput,
): ClusterSettings {
  const builtInRules = (props.audit as AuditLogOptions | undefined)?.builtInRules ?? true;
  const { apiserver, etcd, ...rest } = props.controlPlaneManager ?? {};
  // The settings schema reports a value that is not a list.
  const given: unknown = apiserver?.certSANs ?? [];
  const sans = Array.isArray(given)
    ? [...new Set([...(given as readonly string[]), ...(endpoint?.certSans ?? [])])]
    : [];
  const { schedule: cronSchedule, hostPath } = ofCluster?.backup ?? {};
  const wanted = withoutAbsent({ cronSchedule, hostPath });
  // The backup cannot be configured before 1.70. Options that are set anyway are passed on for the schema to reject.
  const isSet = release.has('etcdBackupSettings') || Object.keys(wanted).length > 0;
  const withEtcd = { ...etcd, ...(isSet ? { backup: { enabled: true, ...wanted, ...etcd?.backup } } : {}) };
  return {
    global: { highAvailability: context.masters > 1, ...props.global },
    controlPlaneManager: {
      ...rest,
      ...networkSettings(props),
      apiserver: {
        basicAuditPolicyEnabled: builtInRules,
        ...apiserver,
        ...(sans.length === 0 ? {} : { certSANs: sans }),
      },
      ...(Object.keys(withEtcd).length === 0 ? {} : { etcd: withEtcd }),
    },
  };
}

const NETWORKS = { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' } as const;

/**
 * The ClusterConfiguration fields. The defaults for fields that 1.78 deprecates are added only if the program does not
 * set `network` in control-plane-manager.
 */
export function installOptions({ install, controlPlaneManager }: DeckhouseProps): InstallOptions {
  if (controlPlaneManager?.network !== undefined) return install ?? {};
  return {
    ...NETWORKS,
    podSubnetNodeCIDRPrefix: '24',
    clusterDomain: 'cluster.local',
    kubernetesVersion: 'Automatic',
    ...install,
  };
}

/** The `network` settings of control-plane-manager. A network that is set neither there nor in `install` gets its default. */
function networkSettings({ install, controlPlaneManager }: DeckhouseProps): ControlPlaneManagerSettings {
  const network = controlPlaneManager?.network;
  if (!isPlain(network)) return {};
  const missing = Object.entries(NETWORKS).filter(([key]) => install?.[key as keyof typeof NETWORKS] === undefined);
  return { network: { ...Object.fromEntries(missing), ...withoutAbsent(network) } };
}

/** The InitConfiguration. It omits the registry if the deckhouse module's settings have one, because dhctl accepts only one. */
export function initConfiguration(
  { init, deckhouse }: DeckhouseProps,
  release: DeckhouseRelease,
): InitConfigurationProps | undefined {
  if (init !== undefined) return init;
  if (deckhouse?.registry === undefined) return { deckhouse: { imagesRepo: 'registry.deckhouse.io/deckhouse/ce' } };
  return release.has('installFromRegistrySettings') ? undefined : { deckhouse: {} };
}

const TWO_POLICIES = defineFinding('deckhouse', {
  code: 'KV3911',
  level: 'error',
  title: 'the cluster and its distribution each have an audit policy',
  explanation: 'The Secret can hold only one policy.',
  fix: 'set one of them: `audit` of the cluster, or `audit` of Deckhouse, which also sets where the log goes',
  source: 'kvorum',
});

/**
 * The cluster's audit policy: the one passed to Deckhouse, otherwise the cluster's, otherwise the recommended one. A
 * program that sets `auditPolicyEnabled` itself provides its own Secret.
 *
 * @throws KV3911 if two policies are set.
 */
export function auditOf(
  path: string,
  props: DeckhouseProps,
  ofCluster: AuditPolicy | undefined,
): { readonly audit?: AuditPolicy | AuditLogOptions } {
  const { audit, controlPlaneManager } = props;
  if (audit !== undefined && ofCluster !== undefined) {
    raise(
      new KvorumError(TWO_POLICIES, path, {
        message: 'audit is given twice: on the cluster and on Deckhouse',
        property: 'audit',
      }),
    );
  }
  if (audit !== undefined) return { audit };
  if (ofCluster !== undefined) return { audit: ofCluster };
  if (controlPlaneManager?.apiserver?.auditPolicyEnabled !== undefined) return {};
  return { audit: AuditPolicy.recommended() };
}
