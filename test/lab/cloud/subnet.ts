import type { Instance, World } from '../../judges/fake-cloud/world';

export interface Subnet {
  /** As in the cloud, it is the first address. */
  readonly gateway: string;
  readonly prefixLength: number;
  /** Whether a route table leads its machines to a NAT gateway. */
  readonly hasNatGateway: boolean;
}

export function subnetOf(world: World, { subnetId }: Instance): Subnet {
  const { v4CidrBlocks, routeTableId } = world.find('Subnet', subnetId);
  const [network, prefixLength] = v4CidrBlocks[0].split('/') as [string, string];
  const routes: readonly { gatewayId?: string }[] =
    routeTableId === undefined ? [] : (world.find('RouteTable', routeTableId).staticRoutes ?? []);
  return {
    gateway: network.replace(/\d+$/, (last) => String(Number(last) + 1)),
    prefixLength: Number(prefixLength),
    hasNatGateway: routes.some(({ gatewayId }) => gatewayId !== undefined),
  };
}
