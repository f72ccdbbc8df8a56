import { KvorumError, raise } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import type { ClusterContext } from '../roles/cluster-context';
import type { HostPlan, PlannedHost } from '../roles/plans';
import type { ApiServer } from './api-server-balancer';
import { BALANCER, HAPROXY } from './codes';
import type { Haproxy } from './haproxy/haproxy';

/** The masters of a cluster. */
export function plannedMasters({ hosts }: HostPlan): readonly PlannedHost[] {
  return hosts.filter(({ role }) => role === 'master');
}

/**
 * The API servers of a cluster: its masters, by their addresses.
 *
 * @param purpose The file that needs them, for the error.
 * @throws KV2201 for a master without a fixed address, KV6207 if the infrastructure has no masters.
 */
export function apiServersOf(context: ClusterContext, plan: HostPlan, purpose: string): readonly ApiServer[] {
  const masters = plannedMasters(plan);
  if (masters.length === 0) {
    const message = 'the infrastructure has no masters, so the server list of the load balancer would be empty';
    raise(new KvorumError(BALANCER.noServers, context.chart, { message, property: 'endpoint' }));
  }
  return masters.map((host) => ({ name: host.name, address: context.fixedAddressOf(host, purpose) }));
}

/** Runs a function, and adds the cluster's path to its errors. */
export function withClusterPath<T>({ chart }: ClusterContext, make: () => T): T {
  try {
    return make();
  } catch (e) {
    if (KvorumError.isKvorumError(e)) raise(e.locatedAt(chart));
    throw e;
  }
}

/** Reports advice about a shared configuration once, on the cluster, instead of on each host. */
export function reportOnce({ chart }: ClusterContext, haproxy: Haproxy): void {
  for (const { type, details } of haproxy._advice()) {
    const property = type === HAPROXY.unverifiedChecks ? 'endpoint.ca' : 'endpoint';
    Findings.of(chart).report(type, { ...details, property });
  }
}
