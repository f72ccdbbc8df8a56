import { LABEL_PATTERN, PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import { integer, list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { HOST_FORM, IP_FORM } from '../../core/values/host';
import type { ClientFiles } from '../commands';
import { CLIENT_FILES } from '../connection';
import { SAN_PATTERN } from '../patterns';
import type { EtcdVersion } from '../version';
import { VERSION } from '../version';
import type { MemberForm } from './member-form';
import { MEMBER_FORM } from './member-form';

/** The description of one member of an external etcd. */
export interface ExternalEtcdMember {
  /** The name, a DNS label, for example that of the host. */
  readonly name: string;
  /**
   * The address through which API servers and the other members reach it: IPv4, IPv6, or a DNS name. Members check
   * where a peer comes from: a name must resolve to the source address of its host.
   */
  readonly address: string;
  /**
   * Its rack, room or hypervisor, named like the zones of the cluster's hosts.
   *
   * @default - unknown
   */
  readonly zone?: string;
  /**
   * The IP address to listen on.
   *
   * @default - `address`, or every address of the host if that is a name
   */
  readonly listenAddress?: string;
  /**
   * Whether the member forms a new cluster or joins an existing one. To join, it needs an empty data directory,
   * `etcdctl member add --learner` before the start, and a list of members that includes it.
   *
   * @default - the state of the cluster
   */
  readonly state?: 'new' | 'existing';
  /**
   * Its server certificate, PEM. It is checked for the names that it needs.
   *
   * @default - not checked
   */
  readonly serverCertificate?: string;
  /**
   * Its peer certificate, PEM. It is checked for the names that it needs.
   *
   * @default - not checked
   */
  readonly peerCertificate?: string;
  /**
   * The SANs of its server certificate, if that is issued elsewhere.
   *
   * @default - the required names
   */
  readonly serverSans?: readonly string[];
}

/**
 * A TCP load balancer in front of the members. It must not terminate TLS, because members require client certificates.
 */
export interface EtcdLoadBalancer {
  /** DNS name or IP address of the load balancer. The server certificate of every member must contain it. */
  readonly host: string;
  /**
   * TCP port of the load balancer.
   *
   * @default 2379
   */
  readonly port?: number;
}

/** Props of `ExternalEtcd`. */
export interface ExternalEtcdProps {
  /** The etcd version. */
  readonly version: EtcdVersion;
  /** 1, 3, 5 or 7 members. */
  readonly members: readonly ExternalEtcdMember[];
  /** A string that no other cluster uses, not even this one before a restore. */
  readonly token: string;
  /** How members run on their hosts. */
  readonly form: MemberForm;
  /**
   * Whether the members form a new cluster or belong to an existing one.
   *
   * @default new
   */
  readonly state?: 'new' | 'existing';
  /**
   * A load balancer for the API servers. It is better to name all members: clients then balance themselves, and notice
   * if a member is down.
   *
   * @default - none: API servers get the URLs of all members
   */
  readonly loadBalancer?: EtcdLoadBalancer;
  /**
   * TCP port for clients.
   *
   * @default 2379
   */
  readonly clientPort?: number;
  /**
   * TCP port for the other members.
   *
   * @default 2380
   */
  readonly peerPort?: number;
  /**
   * TCP port for health checks and metrics, plain HTTP on loopback.
   *
   * @default 2381
   */
  readonly metricsPort?: number;
  /**
   * The data directory on each host.
   *
   * @default /var/lib/etcd
   */
  readonly dataDir?: string;
  /**
   * The folder on each host with ca.crt, server.crt, server.key, peer.crt and peer.key.
   *
   * @default /etc/kubernetes/pki/etcd
   */
  readonly pkiPath?: string;
  /**
   * The maximum size of the database in bytes, up to 8 GiB.
   *
   * @default - etcd's default: 2 GiB
   */
  readonly quotaBytes?: number;
  /**
   * CA, client certificate and key of the API server: paths on the control-plane nodes.
   *
   * @default - kubeadm's, in /etc/kubernetes/pki
   */
  readonly clientFiles?: ClientFiles;
}

const STATES = ['new', 'existing'] as const;
const PORT = { min: 1, max: 65535 };

/** The schema of the props. */
export const EXTERNAL_PROPS = object<ExternalEtcdProps>({
  version: required(VERSION),
  members: required(
    list(
      object<ExternalEtcdMember>({
        name: required(text(LABEL_PATTERN)),
        address: required(text(HOST_FORM)),
        zone: optional(text()),
        listenAddress: optional(text(IP_FORM)),
        state: optional(oneOf(STATES)),
        serverCertificate: optional(text()),
        peerCertificate: optional(text()),
        serverSans: optional(list(text(SAN_PATTERN))),
      }),
      { minItems: 1 },
    ),
  ),
  token: required(
    text({
      pattern: /^[A-Za-z0-9][A-Za-z0-9._-]{3,127}$/,
      form: '4 to 128 letters, digits and . _ -, for example prod-etcd-1',
    }),
  ),
  form: required(MEMBER_FORM),
  state: optional(oneOf(STATES)),
  loadBalancer: optional(object<EtcdLoadBalancer>({ host: required(text(HOST_FORM)), port: optional(integer(PORT)) })),
  clientPort: optional(integer(PORT)),
  peerPort: optional(integer(PORT)),
  metricsPort: optional(integer(PORT)),
  dataDir: optional(text(PLAIN_PATH_PATTERN)),
  pkiPath: optional(text(PLAIN_PATH_PATTERN)),
  quotaBytes: optional(integer({ min: 64 * 1024 ** 2, max: 8 * 1024 ** 3, unit: 'bytes' })),
  clientFiles: optional(CLIENT_FILES),
});
