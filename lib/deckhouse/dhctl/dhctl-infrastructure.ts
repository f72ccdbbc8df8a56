import { KvorumError, raise } from '../../core/errors/error';
import { itemsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import type { ClusterContext } from '../../roles/cluster-context';
import type { IInfrastructure } from '../../roles/roles';
import { DECKHOUSE } from '../codes';
import type { CloudProvider } from '../kinds/dhctl/cluster-configuration';
import type { NodeGroupOptions } from '../nodes/node-group-options';
import type { CloudConfigurationProps, YandexClusterConfigurationProps } from '../resources/dhctl-documents';

/** A group of machines, other than the masters, that dhctl creates. */
export interface DhctlNodeGroup {
  /** Name of the group in the provider configuration, and name of its NodeGroup. */
  readonly name: string;
  /** Options of the NodeGroup. */
  readonly options: NodeGroupOptions;
}

/** The part of dhctl's configuration that describes the machines. */
export interface DhctlProviderPlan {
  /** The provider, a value of `ClusterConfiguration.cloud.provider`. */
  readonly provider: CloudProvider;
  /** Prefix of the names of all machines and disks. */
  readonly prefix: string;
  /**
   * The provider configuration of Yandex Cloud.
   *
   * @default - none
   */
  readonly yandex?: YandexClusterConfigurationProps;
  /**
   * The provider configuration of any cloud, in place of `yandex`.
   *
   * @default - none: without either, dhctl reads it from a separate file
   */
  readonly cloud?: CloudConfigurationProps;
  /**
   * Set once `yandex` has been migrated to cluster objects: the instance classes that do not have the default name, by group.
   *
   * @default - not migrated
   */
  readonly migratedClasses?: Readonly<Record<string, string>>;
  /** Groups of machines, other than the masters, that the provider configuration names. */
  readonly nodeGroups: readonly DhctlNodeGroup[];
}

/** A cloud in which dhctl creates the machines with Deckhouse's own Terraform. For Deckhouse only. */
export interface IDhctlInfrastructure extends IInfrastructure {
  /** The configuration of the machines for dhctl. Called once, by the distribution. */
  bindDhctl(context: ClusterContext): DhctlProviderPlan;
}

/** Whether dhctl creates the machines of an infrastructure. */
export function isDhctlInfrastructure(x: IInfrastructure | undefined): x is IDhctlInfrastructure {
  return x !== undefined && typeof (x as Partial<IDhctlInfrastructure>).bindDhctl === 'function';
}

/** The NodeGroups for `nodeGroups` of a provider configuration. Invalid entries are reported when that document is validated. */
export function nodeGroupsOfProvider(groups: unknown): readonly DhctlNodeGroup[] {
  return itemsAt(groups)
    .filter(isPlain)
    .flatMap(({ name, nodeTemplate }) =>
      typeof name === 'string' && name !== '' ? [{ name, options: { ...(nodeTemplate as NodeGroupOptions) } }] : [],
    );
}

/** Throws KV3007, for an infrastructure whose `bindDhctl` was not called. */
export function rejectDistribution(context: ClusterContext): never {
  return raise(
    new KvorumError(DECKHOUSE.dhctlNeedsDeckhouse, context.chart, {
      message: 'dhctl would have to create the machines, but the distribution does not use dhctl',
      property: 'infrastructure',
      allowed: 'distribution: new Deckhouse(...)',
    }),
  );
}
