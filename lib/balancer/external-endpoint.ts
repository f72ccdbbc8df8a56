import { STORED } from '../changes/lock/stored-values';
import { checkProps } from '../core/schema/props';
import { object, optional, text } from '../core/schema/schema';
import { IPV4_FORM } from '../core/values/ip';
import type { ClusterDescription } from '../roles/cluster-description';
import type { EndpointPlan } from '../roles/plans';
import type { IApiEndpoint } from '../roles/roles';
import type { EndpointProps } from './endpoint-props';
import { ENDPOINT, validateName } from './endpoint-props';

/** Props of `ExternalEndpoint`. */
export interface ExternalEndpointProps extends EndpointProps {
  /**
   * The IP address for the name in the hosts file of the nodes.
   *
   * @default - none: DNS resolves the name, even while the cluster is down
   */
  readonly address?: string;
}

const PROPS = object<ExternalEndpointProps>({ ...ENDPOINT, address: optional(text(IPV4_FORM)) });

/** An existing endpoint: a cloud load balancer, an appliance, or an haproxy that others manage. */
export class ExternalEndpoint implements IApiEndpoint {
  /** `external`. */
  public readonly name = 'external';
  private readonly props: ExternalEndpointProps;

  /** @throws KV12xx for invalid props, KV6202 for an address instead of a name. */
  public constructor(props: ExternalEndpointProps) {
    this.props = checkProps('', PROPS, props, validateName);
  }

  /** The name and the port. */
  public bindEndpoint(): EndpointPlan {
    const { name, port, address } = this.props;
    const known = address === undefined ? {} : { address };
    return { host: name, port, certSans: [name, ...(address === undefined ? [] : [address])], ...known };
  }

  /** Requests go through a balancer that others run. */
  public describe(): ClusterDescription {
    return { route: { balancer: STORED.externalBalancer } };
  }
}
