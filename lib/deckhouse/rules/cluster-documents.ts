import { stringAt } from '../../core/schema/fields-at';
import type { CommonCloudFields } from '../kinds/dhctl/cloud-configuration';
import { CLOUD_KINDS } from '../kinds/dhctl/cloud-configuration';
import type { ClusterConfigurationFields } from '../kinds/dhctl/cluster-configuration';
import type { YandexClusterConfigurationFields } from '../kinds/dhctl/yandex-cluster-configuration';
import type { ClusterNetworkSettings } from '../settings/control-plane-manager';
import type { RenderedObject } from './engine/rendered-object';
import type { RenderedTree } from './engine/rendered-tree';

// dhctl documents are not cluster objects, so hand-written ones are ignored.

/** The ClusterConfiguration of a cluster, when the program has it. */
export function clusterConfiguration(tree: RenderedTree): RenderedObject<ClusterConfigurationFields> | undefined {
  return tree.own<ClusterConfigurationFields>('ClusterConfiguration')[0];
}

/** The YandexClusterConfiguration of a cluster, when the program has it. */
export function yandexConfiguration(tree: RenderedTree): RenderedObject<YandexClusterConfigurationFields> | undefined {
  return tree.own<YandexClusterConfigurationFields>('YandexClusterConfiguration')[0];
}

/** The cluster's cloud configuration, of any provider, if the program has one. */
export function cloudConfiguration(tree: RenderedTree): RenderedObject<CommonCloudFields> | undefined {
  return tree.of<CommonCloudFields>(...CLOUD_KINDS).find(({ own }) => own);
}

/** A value, and the place that sets it. */
export interface Setting {
  readonly value: string;
  readonly from: RenderedObject<unknown>;
  readonly property: string;
}

/**
 * The places that set a network field. The first takes precedence: from 1.78 that is control-plane-manager, if it has
 * the field.
 */
export function networkSettings(tree: RenderedTree, key: keyof ClusterNetworkSettings): readonly Setting[] {
  const places = [
    [tree.moduleConfig('control-plane-manager'), `spec.settings.network.${key}`],
    [clusterConfiguration(tree), key],
  ] as const;
  return places.flatMap(([from, property]) => {
    const value = stringAt(from?.fields, ...property.split('.'));
    return from === undefined || value === undefined ? [] : [{ value, from, property }];
  });
}

/** The prefix length of each node's Pod network, if the program sets none. */
export const USUAL_NODE_PREFIX = 24;

/** The prefix length of each node's Pod network. */
export function nodePrefixOf(tree: RenderedTree): number {
  return Number(networkSettings(tree, 'podSubnetNodeCIDRPrefix')[0]?.value ?? USUAL_NODE_PREFIX);
}
