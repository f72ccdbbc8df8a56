import { stringAt } from '../../core/schema/fields-at';
import { Cidr } from '../../core/values/ip';
import { cloudOfKind } from '../kinds/dhctl/cloud-configuration';
import type { StaticClusterConfigurationFields } from '../kinds/dhctl/static-cluster-configuration';
import { cloudConfiguration, networkSettings } from './cluster-documents';
import type { RenderedObject } from './engine/rendered-object';
import type { RenderedTree } from './engine/rendered-tree';

/** The network of the machines that dhctl creates. */
export const NODES = 'network of the nodes';
/** A network of static hosts. */
export const INTERNAL = 'internal network';

/** A network of a cluster, and its place in the program. */
export interface Network {
  readonly name: string;
  readonly from: RenderedObject<unknown>;
  readonly property: string;
  readonly cidr: Cidr;
}

/** All networks of a cluster that can be read. */
export function collectNetworks(tree: RenderedTree): readonly Network[] {
  const cloud = cloudConfiguration(tree);
  // Use the first of the cloud's network fields that is set, which is the narrowest.
  const [ofNodes] = (cloudOfKind(cloud?.kind)?.networks ?? []).flatMap((property) => {
    const value = stringAt(cloud?.fields, ...property.split('.'));
    return value === undefined ? [] : [{ value, from: cloud, property }];
  });
  const statics = tree.own<StaticClusterConfigurationFields>('StaticClusterConfiguration');
  const found = [
    { name: 'network of the Pods', ...networkSettings(tree, 'podSubnetCIDR')[0] },
    { name: 'network of the Services', ...networkSettings(tree, 'serviceSubnetCIDR')[0] },
    { name: NODES, ...ofNodes },
    ...statics.flatMap((from) =>
      (from.fields.internalNetworkCIDRs ?? []).map((value, i) => ({
        name: INTERNAL,
        from,
        property: `internalNetworkCIDRs[${i}]`,
        value,
      })),
    ),
  ];
  return found.flatMap(({ name, from, property = '', value }) => {
    const cidr = Cidr.lenient(value);
    return from === undefined || cidr === undefined ? [] : [{ name, from, property, cidr }];
  });
}
