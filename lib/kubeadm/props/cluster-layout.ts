import type { FindingDetails } from '../../core/errors/error';
import { KvorumError, raise } from '../../core/errors/error';
import type { FindingType } from '../../core/errors/finding-type';
import type { ClusterContext } from '../../roles/cluster-context';
import type { DistributionInput } from '../../roles/roles';
import { CLUSTER } from '../facts/codes/cluster';
import type { ApiAddress, ClusterLayout, Master } from './cluster-plan';
import { API_SERVER_PORT } from './cluster-plan';

/**
 * The masters of a cluster, and the address of its API.
 *
 * @throws KV66xx for an arbiter, no masters, or several masters without an endpoint; KV2201 for a master without a fixed address.
 */
export function layoutOf(
  context: ClusterContext,
  input: DistributionInput,
  api: ApiAddress | undefined = input.endpoint,
): ClusterLayout {
  const { hosts } = input.hosts;
  const refuseWith = (type: FindingType, details: FindingDetails): never =>
    raise(new KvorumError(type, context.chart, details));
  if (context.arbiter)
    refuseWith(CLUSTER.arbiter, {
      message: 'the cluster has an arbiter, which kubeadm does not support',
      property: 'replicas',
    });
  const masters = hosts
    .filter(({ role }) => role === 'master')
    .map((host): Master => ({
      name: host.name,
      address: context.fixedAddressOf(host, 'the configuration of kubeadm'),
    }));
  const firstMaster = masters.find(({ name }) => name === context.firstMaster?.name);
  if (firstMaster === undefined) {
    return refuseWith(CLUSTER.noHosts, { message: 'there are no masters', property: 'infrastructure' });
  }
  // The first one creates the cluster; the others join in the order of the list.
  const inOrder = [firstMaster, ...masters.filter((master) => master !== firstMaster)];
  const endpoint = api ?? endpointOf(inOrder);
  if (endpoint === undefined) {
    return refuseWith(CLUSTER.noEndpoint, {
      message: `the cluster has ${masters.length} masters, but no endpoint`,
      property: 'endpoint',
    });
  }
  return { name: context.name, hosts, masters: inOrder, firstMaster, endpoint, input };
}

/** A single master serves as the endpoint. */
function endpointOf(masters: readonly Master[]): ApiAddress | undefined {
  const [only, ...others] = masters;
  if (only === undefined || others.length > 0) return undefined;
  return { host: only.address, port: API_SERVER_PORT, certSans: [only.address] };
}
