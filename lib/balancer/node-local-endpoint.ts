import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { checkProps } from '../core/schema/props';
import { instance, object, optional, required } from '../core/schema/schema';
import { markSameOnAllHosts } from '../machine/config/shared-parts';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import type { EndpointPlan, HostParts, HostPlan } from '../roles/plans';
import type { IApiEndpoint } from '../roles/roles';
import { API_SERVER_PORT, ApiServerBalancer } from './api-server-balancer';
import { apiServersOf, reportOnce, withClusterPath } from './api-servers';
import { BALANCER } from './codes';
import type { BalancerOptions, EndpointProps } from './endpoint-props';
import { ENDPOINT, givenOptions, OPTIONS, validateName } from './endpoint-props';
import { HaproxyService } from './haproxy-service';
import { KeepalivedEndpoint } from './keepalived-endpoint';
import type { BalancerPrograms } from './programs';
import { PROGRAMS } from './programs';

/** Props of `NodeLocalEndpoint`. */
export interface NodeLocalEndpointProps extends EndpointProps, BalancerOptions {
  /** Where haproxy comes from, on masters and workers. */
  readonly programs: BalancerPrograms;
  /**
   * The endpoint for clients outside the cluster, with the same name and port. DNS resolves the name to the virtual
   * address, while the nodes' hosts file resolves it to 127.0.0.1.
   *
   * @default - none
   */
  readonly public?: KeepalivedEndpoint;
}

const PROPS = object<NodeLocalEndpointProps>({
  ...ENDPOINT,
  ...OPTIONS,
  programs: required(PROGRAMS),
  public: optional(instance('a KeepalivedEndpoint', (value) => KeepalivedEndpoint.isKeepalivedEndpoint(value))),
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

  /**
   * @throws KV12xx for invalid props, KV6201 for a port that is already in use, KV6202 for an address instead of a
   * name, KV6205 for a public endpoint with a different name or port.
   */
  public constructor(props: NodeLocalEndpointProps) {
    this.props = checkProps('', PROPS, props, validateEndpoint);
  }

  /**
   * An haproxy part for every host, and the public endpoint.
   *
   * @throws KV2201 for a master without a fixed address, and any error of the public endpoint.
   */
  public bindEndpoint(context: ClusterContext, plan: HostPlan): EndpointPlan {
    const { name, port, programs, public: open } = this.props;
    const servers = apiServersOf(context, plan, 'the list of servers of haproxy');
    const people = open?._bind(context, plan, programs);
    const ofPeople = new Map((people?.parts ?? []).map(({ host, parts }) => [host, parts]));
    const { haproxy } = withClusterPath(
      context,
      () => new ApiServerBalancer({ servers, port, bind: LOOPBACK, ...givenOptions(this.props) }),
    );
    if (ofPeople.size === 0) reportOnce(context, haproxy);
    // A host that can hold the virtual address already has an haproxy that listens on all its addresses, including
    // loopback.
    const own = [markSameOnAllHosts(new HaproxyService({ haproxy, programs })._quiet())];
    const parts = plan.hosts.map((host): HostParts => ({
      host: host.name,
      parts: ofPeople.get(host.name) ?? own,
    }));
    const sans = [...new Set([...(people?.certSans ?? [name]), LOOPBACK])];
    const steps = people?.steps === undefined ? {} : { steps: people.steps };
    return {
      host: name,
      port,
      certSans: sans,
      address: LOOPBACK,
      parts,
      ...steps,
      ...(people?.virtualIp && { virtualIp: people.virtualIp }),
    };
  }

  /** Each node has its own path to the API servers. */
  public describe(): ClusterDescription {
    return { route: { ...this.props.public?.describe().route, nodeLocal: true } };
  }
}

function validateEndpoint(props: NodeLocalEndpointProps): readonly Diagnostic[] {
  const { name, port, public: open } = props;
  const problems = [...validateName(props)];
  if (port === API_SERVER_PORT) {
    const more = { given: String(port) };
    problems.push(
      problem(BALANCER.portTaken, 'port', 'the port is already used by the API server on each master', more),
    );
  }
  const people = open?._props();
  for (const [key, own, other] of [
    ['name', name, people?.name],
    ['port', port, people?.port],
  ] as const) {
    if (other === undefined || other === own) continue;
    const more = { given: String(other), allowed: String(own) };
    problems.push(problem(BALANCER.otherEndpoint, `public.${key}`, `the ${key} differs`, more));
  }
  return problems;
}
