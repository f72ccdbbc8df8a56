import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { hasMark } from '../core/mark';
import { HOST_NAME_PATTERN } from '../core/schema/patterns';
import { checkProps } from '../core/schema/props';
import { integer, list, object, optional, required, text } from '../core/schema/schema';
import { Cidr, Ipv4 } from '../core/values/ip';
import { INTERFACE_ADDRESS_PATTERN, INTERFACE_PATTERN } from '../machine/entries/patterns';
import { BALANCER, KEEPALIVED } from './codes';

/** A server with haproxy and keepalived that is not a cluster host, such as a hypervisor or a router. */
export interface BalancerHost {
  /** Host name of the server. */
  readonly name: string;
  /** Its IPv4 address with the prefix of its subnet, for example 10.150.0.3/24. */
  readonly address: string;
  /** The interface with this address, for example br0. It must already exist. */
  readonly interface: string;
  /**
   * The VRRP priority, 1 to 254, different for each host. Set it for all hosts or for none.
   *
   * @default - 250 for the first host, 50 less for each further one
   */
  readonly priority?: number;
  /**
   * Its rack, room or hypervisor, named like the zones of the cluster's hosts.
   *
   * @default - the zone with the same name as the host, as for a hypervisor; otherwise unknown
   */
  readonly zone?: string;
}

const PROPS = object<{ readonly hosts: readonly BalancerHost[] }>({
  hosts: required(
    list(
      object<BalancerHost>({
        name: required(text({ ...HOST_NAME_PATTERN, maxLength: 63 })),
        address: required(text(INTERFACE_ADDRESS_PATTERN)),
        interface: required(text(INTERFACE_PATTERN)),
        priority: optional(integer({ min: 1, max: 254 })),
        zone: optional(text()),
      }),
      { minItems: 1 },
    ),
  ),
});

const MARK = Symbol.for('kvorum/BalancerHosts');

/** Servers for the load balancer that you set up yourself: each gets its files, and a script that installs them. */
export class BalancerHosts {
  /**
   * The servers. The first one has the highest priority. You need two or more; an even number is fine, because there is
   * no quorum.
   *
   * @throws KV12xx for invalid values, KV6103 for a host without an interface, KV6206 for hosts that are not in one
   * subnet.
   */
  public static of(hosts: readonly BalancerHost[]): BalancerHosts {
    return new BalancerHosts(checkProps('', PROPS, { hosts }, validateHost).hosts);
  }

  /** Whether `x` is a BalancerHosts, including one from another copy of the library. */
  public static isBalancerHosts(x: unknown): x is BalancerHosts {
    return hasMark(x, MARK);
  }

  /** The subnet of the hosts, for example 10.150.0.0/24. */
  public readonly subnet: string;

  private constructor(
    /** The hosts. */
    public readonly hosts: readonly BalancerHost[],
  ) {
    this.subnet = Cidr.lenient(hosts[0]?.address)?.toString() ?? '';
    Object.defineProperty(this, MARK, { value: true });
  }
}

/** The address of a host without the prefix length. */
export function bareAddress({ address }: BalancerHost): string {
  return address.slice(0, address.indexOf('/'));
}

function validateHost({ hosts }: { readonly hosts: readonly BalancerHost[] }): readonly Diagnostic[] {
  const subnet = Cidr.lenient(hosts[0]?.address)?.toString();
  return hosts.flatMap((host, i) => {
    const at = `hosts[${i}]`;
    const more = { given: host.address };
    if (!Ipv4.isValid(bareAddress(host))) {
      return [problem(BALANCER.badHosts, `${at}.address`, 'it is not an IPv4 address', more)];
    }
    const own = Cidr.lenient(host.address)?.toString();
    if (own === subnet) return [];
    const message = `the hosts are in different subnets: ${host.name} is in ${own}, and ${hosts[0]?.name} in ${subnet}`;
    return [
      problem(KEEPALIVED.addressOutside, `${at}.address`, message, { ...more, allowed: `an address of ${subnet}` }),
    ];
  });
}
