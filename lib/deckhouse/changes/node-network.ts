import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { itemsAt, stringAt } from '../../core/schema/fields-at';
import { Cidr, Ipv4 } from '../../core/values/ip';

/** Why the nodes are not in the subnets that dhctl has created in Yandex Cloud. Undefined if they are, or it has created none. */
export function compareNodeNetwork({ fields }: ClusterRecord, nodes: readonly object[]): string | undefined {
  const network = stringAt(fields, 'YandexClusterConfiguration nodeNetworkCIDR', 'value');
  if (network === undefined || 'YandexClusterConfiguration existingZoneToSubnetIDMap' in fields) return undefined;
  const addresses = nodes
    .flatMap((node) => itemsAt(node, 'status', 'addresses'))
    .map((entry) => stringAt(entry, 'address') ?? '')
    .flatMap((address) => (Ipv4.isValid(address) ? Ipv4.parse(address) : []));
  if (addresses.length === 0 || addresses.some((address) => Cidr.lenient(network)?.contains(address) !== false))
    return undefined;
  return `it has no node in the nodeNetworkCIDR ${network}`;
}
