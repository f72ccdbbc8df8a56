import { flag, list, object, optional, required, text } from '../core/schema/schema';

/** A host that can hold the API's virtual IP. */
export interface AddressHolder {
  /** Its host name. */
  readonly name: string;
  /** Its own IPv4 address. */
  readonly address: string;
  /**
   * Its rack, room or hypervisor, named like the zones of the cluster's hosts.
   *
   * @default - unknown
   */
  readonly zone?: string;
}

/** The location of an external etcd member. */
export interface EtcdMemberPlace {
  /** Its IP address or DNS name, as in its client URL. */
  readonly address: string;
  /**
   * Its rack, room or hypervisor, named like the zones of the cluster's hosts.
   *
   * @default - unknown
   */
  readonly zone?: string;
}

/** The route of a request to the API servers, and on to etcd. Each strategy describes its part. */
export interface ApiRoute {
  /**
   * Host and port of the API.
   *
   * @default - the cluster has no endpoint of its own
   */
  readonly endpoint?: string;
  /**
   * The address that moves between hosts.
   *
   * @default - none
   */
  readonly virtualIp?: string;
  /**
   * The hosts that can hold it, the preferred one first.
   *
   * @default - none
   */
  readonly holders?: readonly AddressHolder[];
  /**
   * A description of an externally managed load balancer: `cloud load balancer`.
   *
   * @default - none
   */
  readonly balancer?: string;
  /**
   * Whether each node reaches the API servers through a proxy on its loopback address.
   *
   * @default false
   */
  readonly nodeLocal?: boolean;
  /**
   * The client URLs of an external etcd.
   *
   * @default - etcd runs on the masters
   */
  readonly etcd?: readonly string[];
  /**
   * The members of an external etcd. A client URL that names none of them is a load balancer.
   *
   * @default - one for each client URL, in an unknown zone
   */
  readonly etcdMembers?: readonly EtcdMemberPlace[];
  /**
   * Whether etcd has a member in addition to those on the masters.
   *
   * @default false
   */
  readonly arbiter?: boolean;
}

/** The schema of `EtcdMemberPlace`. */
export const ETCD_MEMBER_PLACE = object<EtcdMemberPlace>({ address: required(text()), zone: optional(text()) });

/** The schema of `ApiRoute`. */
export const API_ROUTE = object<ApiRoute>({
  endpoint: optional(text()),
  virtualIp: optional(text()),
  holders: optional(
    list(object<AddressHolder>({ name: required(text()), address: required(text()), zone: optional(text()) })),
  ),
  balancer: optional(text()),
  nodeLocal: optional(flag()),
  etcd: optional(list(text())),
  etcdMembers: optional(list(ETCD_MEMBER_PLACE, { minItems: 1 })),
  arbiter: optional(flag()),
});
