import type { FieldsOf } from '../../../core/schema/schema';
import { list, optional, text } from '../../../core/schema/schema';
import { NETWORK_FORM } from '../../../core/values/ip';
import type { KindTable } from '../kind';

/**
 * The fields of a StaticClusterConfiguration.
 *
 * @see https://deckhouse.io/products/kubernetes-platform/documentation/v1/installing/configuration.html#staticclusterconfiguration
 */
export interface StaticClusterConfigurationFields {
  /**
   * Networks through which the nodes reach each other. Set them if a host has several interfaces. After a change, they
   * must still contain the addresses of all nodes.
   *
   * @default - the only network of each host
   */
  readonly internalNetworkCIDRs?: readonly string[];
}

export const STATIC_CLUSTER_CONFIGURATION_FIELDS: FieldsOf<StaticClusterConfigurationFields> = {
  internalNetworkCIDRs: optional(list(text(NETWORK_FORM), { unique: true }), { change: 'restarts kubelet' }),
};

export const STATIC_CLUSTER_CONFIGURATION: KindTable = {
  kind: 'StaticClusterConfiguration',
  change: 'unknown',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: STATIC_CLUSTER_CONFIGURATION_FIELDS,
};
