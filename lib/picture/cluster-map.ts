import type { ClusterRecord } from '../changes/lock/cluster-record';
import { balancerLabel, STORED } from '../changes/lock/stored-values';
import type { ApiRoute, EtcdMemberPlace } from '../topology/api-route';
import type { HostRole } from '../topology/host';

/** A machine on which a cluster depends. */
export interface MappedHost {
  readonly name: string;
  /** `etcd` and `balancer` are machines outside the cluster. */
  readonly role: HostRole | 'etcd' | 'balancer';
  readonly address?: string | undefined;
  readonly zone?: string | undefined;
}

/** The machines of a cluster, and what each of them does for a request. */
export interface ClusterMap {
  readonly name: string;
  /** The distribution with its version. */
  readonly platform: string;
  readonly route: ApiRoute;
  readonly hosts: readonly MappedHost[];
  /** The hosts with an API server. */
  readonly masters: readonly MappedHost[];
  /** The hosts with an etcd member. */
  readonly members: readonly MappedHost[];
  /** The external etcd members whose URLs the API servers are configured with. */
  readonly askedMembers: readonly MappedHost[];
  /** The load balancers in front of an external etcd. */
  readonly etcdBalancers: readonly string[];
  /** The hosts that can hold the virtual IP, the preferred one first. */
  readonly holders: readonly MappedHost[];
}

/** Builds the map of a cluster from its record in the program or the lock. */
export function buildClusterMap(name: string, record: ClusterRecord): ClusterMap {
  const { platform, version = '', route = {} } = record;
  const nodes = mappedNodes(record);
  const masters = nodes.filter(({ role }) => role === 'master');
  const nodeAt = (address: string): MappedHost | undefined =>
    nodes.find((node) => node.address === address || node.name === address);
  const asked = route.etcd?.map((url) => url.replace(/^\w+:\/\/\[?|\]?:\d+$/g, ''));
  const places = route.etcdMembers ?? asked?.map((address): EtcdMemberPlace => ({ address }));
  const members =
    places?.map(({ address, zone }): MappedHost => nodeAt(address) ?? { name: address, role: 'etcd', zone }) ??
    nodes.filter(({ role }) => role !== 'worker');
  // A balancer that is named after a zone runs on the hypervisor of that zone's hosts.
  const holders = (route.holders ?? []).map(
    (holder): MappedHost =>
      nodeAt(holder.address) ?? {
        ...holder,
        role: 'balancer',
        zone: holder.zone ?? nodes.find(({ zone }) => zone === holder.name)?.zone,
      },
  );
  // Neither a node-local endpoint nor a master's address implies a load balancer.
  const isBalanced = route.endpoint !== undefined && route.nodeLocal !== true && holders.length === 0;
  const direct = isBalanced ? nodeAt(route.endpoint.replace(/:\d+$/, '')) : undefined;
  const balancer = route.balancer ?? (isBalanced && direct === undefined ? STORED.externalBalancer : undefined);
  return {
    name,
    platform: `${platform} ${version}`.trim(),
    route: balancer === undefined ? route : { ...route, balancer: balancerLabel(balancer) },
    hosts: [...new Set([...nodes, ...members, ...holders])],
    masters,
    members,
    askedMembers: members.filter((_, i) => asked?.includes(places![i]!.address)),
    etcdBalancers: asked?.filter((host) => !places!.some(({ address }) => address === host)) ?? [],
    holders: direct === undefined ? holders : [direct],
  };
}

/** The zones of some hosts, by name. */
export function zonesOf(hosts: readonly MappedHost[]): readonly string[] {
  return [...new Set(hosts.flatMap(({ zone }) => zone ?? []))].sort();
}

/** Sorted, because the lock sorts them: a program and its record give the same picture. */
function mappedNodes({ hosts, fields, masters, route }: ClusterRecord): readonly MappedHost[] {
  const named = Object.entries(hosts).map(([name, host]): MappedHost => ({ name, ...host }));
  // For machines that an installer creates, a record has only the zones.
  const installed = Object.entries(fields).flatMap(([key, { value }]): readonly MappedHost[] => {
    const [, kind, name] = /^(master|node)\/(\S+) zone$/.exec(key) ?? [];
    if (name === undefined || Object.hasOwn(hosts, name)) return [];
    const isArbiter = route?.arbiter === true && name.endsWith('-arbiter-0');
    return [{ name, role: kind === 'master' ? 'master' : isArbiter ? 'arbiter' : 'worker', zone: String(value) }];
  });
  const known = [...named, ...installed];
  const unnamed = (role: HostRole, count: number): readonly MappedHost[] =>
    known.some((host) => host.role === role)
      ? []
      : Array.from({ length: count }, (_, i) => ({ name: `${role} ${i + 1}`, role }));
  const rank = ({ role }: MappedHost): number => ['master', 'arbiter', 'worker'].indexOf(role);
  return [...known, ...unnamed('master', masters), ...unnamed('arbiter', route?.arbiter === true ? 1 : 0)].sort(
    (a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1),
  );
}
