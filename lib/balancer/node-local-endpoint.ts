import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { onceFor } from '../core/once-for';
import { checkProps } from '../core/schema/props';
import { either, instance, object, optional } from '../core/schema/schema';
import { markSameOnAllHosts } from '../machine/config/shared-parts';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import type { EndpointPlan, HostParts, HostPlan } from '../roles/plans';
import type { IApiEndpoint } from '../roles/roles';
import { API_SERVER_PORT, ApiServerBalancer } from './api-server-balancer';
import { apiServersOf, reportOnce, withClusterPath } from './api-servers';
import { BALANCER } from './codes';
import { defaultPrograms, fillEndpoint } from './endpoint-defaults';
import type { BalancerEndpointProps } from './endpoint-props';
import { BALANCER_ENDPOINT, givenOptions, validateName } from './endpoint-props';
import { HaproxyService } from './services/haproxy-service';
import type { VirtualIpOptions } from './keepalived-endpoint';
import { KeepalivedEndpoint, VIRTUAL_IP_FIELDS } from './keepalived-endpoint';
import type { BalancerPrograms } from './programs';

/** Props of `NodeLocalEndpoint`. */
export interface NodeLocalEndpointProps extends BalancerEndpointProps {
  /**
   * The address for clients outside the cluster: a virtual IP on the masters, such as `{ virtualIp, subnet }`, or a
   * `KeepalivedEndpoint`. It has the same name and port. DNS resolves the name to the virtual IP, while the nodes' hosts
   * file resolves it to 127.0.0.1.
   *
   * @default - none
   */
  readonly public?: VirtualIpOptions | KeepalivedEndpoint;
}

const PROPS = object<NodeLocalEndpointProps>({
  ...BALANCER_ENDPOINT,
  public: optional(
    either(
      instance<KeepalivedEndpoint>('a KeepalivedEndpoint', (value) => KeepalivedEndpoint.isKeepalivedEndpoint(value)),
      object<VirtualIpOptions>(VIRTUAL_IP_FIELDS),
    ),
  ),
});

const LOOPBACK = '127.0.0.1';

/**
 * A load balancer on every node, on 127.0.0.1. No address has to move when a host fails, so almost no requests are
 * lost.
 */
export class NodeLocalEndpoint implements IApiEndpoint {
  /** `node-local`. */
  public readonly name = 'node-local';
  private readonly props: NodeLocalEndpointProps;
  private readonly publicEndpoint: KeepalivedEndpoint | undefined;

  /**
   * @throws KV12xx for invalid props, KV6201 for a port that is already in use, KV6202 for an address instead of a
   * name, KV6205 for a public endpoint with a different name or port.
   */
  public constructor(props: NodeLocalEndpointProps) {
    this.props = checkProps('', PROPS, props, validateEndpoint);
    this.publicEndpoint = publicEndpointOf(this.props);
  }

  /**
   * An haproxy part for every host, and the public endpoint.
   *
   * @throws KV2201 for a master without a fixed address, KV6202 if it needs a name, KV6203 if a host's system has no
   * default source of haproxy, and any error of the public endpoint.
   */
  public bindEndpoint(context: ClusterContext, plan: HostPlan): EndpointPlan {
    const outside = this.publicEndpoint?._props();
    const filled = fillEndpoint(context, this.props, { name: outside?.name, port: outside?.port, ca: context.caFile });
    const { name, port, programs } = filled;
    const servers = apiServersOf(context, plan, 'the list of servers of haproxy');
    const open = this.publicEndpoint?._bind(context, plan, filled);
    const ofHolders = new Map((open?.parts ?? []).map(({ host, parts }) => [host, parts]));
    const { haproxy } = withClusterPath(
      context,
      () => new ApiServerBalancer({ servers, port, bind: LOOPBACK, ...givenOptions(filled) }),
    );
    if (ofHolders.size === 0) reportOnce(context, haproxy);
    const partsFrom = onceFor((source: BalancerPrograms) => [
      markSameOnAllHosts(new HaproxyService({ haproxy, programs: source })._quiet()),
    ]);
    // A host that can hold the virtual address already has an haproxy that listens on all its addresses, including
    // loopback.
    const parts = plan.hosts.map((host): HostParts => ({
      host: host.name,
      parts: ofHolders.get(host.name) ?? partsFrom(programs ?? defaultPrograms(context, host, 'haproxy')),
    }));
    const sans = [...new Set([...(open?.certSans ?? [name]), LOOPBACK])];
    const steps = open?.steps === undefined ? {} : { steps: open.steps };
    return {
      host: name,
      port,
      certSans: sans,
      address: LOOPBACK,
      parts,
      ...steps,
      ...(open?.virtualIp && { virtualIp: open.virtualIp }),
    };
  }

  /** Each node has its own path to the API servers. */
  public describe(): ClusterDescription {
    return { route: { ...this.publicEndpoint?.describe().route, nodeLocal: true } };
  }
}

function publicEndpointOf(props: NodeLocalEndpointProps): KeepalivedEndpoint | undefined {
  const { public: given } = props;
  if (given === undefined || KeepalivedEndpoint.isKeepalivedEndpoint(given)) return given;
  return new KeepalivedEndpoint({ ...given, ...givenOptions(props), on: 'masters' });
}

function validateEndpoint(props: NodeLocalEndpointProps): readonly Diagnostic[] {
  const outside = KeepalivedEndpoint.isKeepalivedEndpoint(props.public) ? props.public._props() : undefined;
  const { name = outside?.name, port = outside?.port } = props;
  const problems = [...validateName(props)];
  if (port === API_SERVER_PORT) {
    const more = { given: String(port) };
    problems.push(
      problem(BALANCER.portTaken, 'port', 'the port is already used by the API server on each master', more),
    );
  }
  for (const [key, own, other] of [
    ['name', name, outside?.name],
    ['port', port, outside?.port],
  ] as const) {
    if (other === undefined || other === own) continue;
    const more = { given: String(other), allowed: String(own) };
    problems.push(problem(BALANCER.otherEndpoint, `public.${key}`, `the ${key} differs`, more));
  }
  return problems;
}
