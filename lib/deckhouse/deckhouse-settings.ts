import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { fieldAt, stringAt } from '../core/schema/fields-at';
import { withPlaceholders } from '../core/secrets/secret-value';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterOptions } from '../roles/cluster-options';
import type { DistributionSettings } from '../roles/distribution-settings';
import { backupSettings } from '../roles/distribution-settings';
import { constructsBeside } from './cluster-scope';
import type { DeckhouseCluster } from './deckhouse-cluster';
import { renderedObjectOf } from './rules/engine/object-of-construct';

/** The settings of `Deckhouse`. A Kubernetes version that is left to Deckhouse is the default of the release. */
export interface DeckhouseClusterSettings extends DistributionSettings {
  /** The release, for example `1.76`. */
  readonly release: string;
  /** Its minor number, for comparisons: 76. */
  readonly releaseMinor: number;
  /** The release channel, for example `Stable`; undefined if the program sets none. */
  readonly releaseChannel: string | undefined;
  /** Whether Deckhouse's components run with several replicas. */
  readonly highAvailability: boolean;
  /** Whether the API servers use Deckhouse's own audit rules. */
  readonly builtInAuditRules: boolean;
  /** The modules that the cluster's ModuleConfigs turn on (true) or off (false). The bundle decides about all others. */
  readonly modules: Readonly<Record<string, boolean>>;
}

/** Reads the settings from the objects, because patches and other constructs can change what the props say. */
export function deckhouseSettings(
  { chart, masters }: ClusterContext,
  { release, dhctl }: DeckhouseCluster,
  options: ClusterOptions,
): DeckhouseClusterSettings {
  const specs = moduleSpecs(chart);
  const settingsOf = (module: string): unknown => fieldAt(specs.get(module), 'settings');
  const manager = settingsOf('control-plane-manager');
  const installed = dhctl && manifestOf(dhctl.cluster);
  const network = (name: string): string | undefined => stringAt(manager, 'network', name) ?? stringAt(installed, name);
  const chosen = stringAt(manager, 'kubernetesVersion') ?? stringAt(installed, 'kubernetesVersion');
  const isUnknown = chosen === undefined && installed === undefined;
  const version = isUnknown || chosen?.startsWith('1.') === true ? chosen : release.defaultKubernetesVersion;
  return {
    kubernetesVersion: version,
    kubernetesMinor: version === undefined ? undefined : minorOf(version),
    auditPolicy: fieldAt(manager, 'apiserver', 'auditPolicyEnabled') === true,
    encryptsSecrets: fieldAt(manager, 'apiserver', 'encryptionEnabled') === true,
    etcdBackup: fieldAt(manager, 'etcd', 'backup', 'enabled') !== false,
    offClusterBackup: backupSettings(options).offClusterBackup,
    podSubnet: network('podSubnetCIDR'),
    serviceSubnet: network('serviceSubnetCIDR'),
    dnsDomain: network('clusterDomain'),
    release: release.version,
    releaseMinor: minorOf(release.version),
    releaseChannel: stringAt(settingsOf('deckhouse'), 'releaseChannel'),
    highAvailability: (fieldAt(settingsOf('global'), 'highAvailability') ?? masters > 1) === true,
    builtInAuditRules: fieldAt(manager, 'apiserver', 'basicAuditPolicyEnabled') !== false,
    modules: Object.fromEntries(
      [...specs].flatMap(([name, spec]) => {
        const enabled = fieldAt(spec, 'enabled');
        return typeof enabled === 'boolean' ? [[name, enabled]] : [];
      }),
    ),
  };
}

/** The `spec` of each ModuleConfig of a cluster, by its name. */
function moduleSpecs(chart: IConstruct): ReadonlyMap<string, unknown> {
  return new Map(
    constructsBeside(chart)
      .filter((one): one is ApiObject => ApiObject.isApiObject(one) && one.kind === 'ModuleConfig')
      .map((config) => [config.name, fieldAt(manifestOf(config), 'spec')]),
  );
}

function manifestOf(construct: IConstruct): unknown {
  return withPlaceholders(() => renderedObjectOf(construct)?.manifest);
}

function minorOf(version: string): number {
  return Number(version.split('.')[1]);
}
