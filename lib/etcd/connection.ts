import type { Diagnostic } from '../core/errors/diagnostic';
import { show } from '../core/errors/format';
import { PLAIN_PATH_PATTERN } from '../core/schema/patterns';
import { checkProps } from '../core/schema/props';
import { instance, list, object, optional, required, text } from '../core/schema/schema';
import type { EtcdMemberPlace } from '../topology/api-route';
import { ETCD_MEMBER_PLACE } from '../topology/api-route';
import { ETCD } from './codes';
import type { ClientFiles } from './commands';
import type { EtcdVersion } from './version';
import { VERSION } from './version';

/** The files that the API server uses to connect to etcd under kubeadm. */
export const KUBEADM_CLIENT_FILES: ClientFiles = {
  caFile: '/etc/kubernetes/pki/etcd/ca.crt',
  certFile: '/etc/kubernetes/pki/apiserver-etcd-client.crt',
  keyFile: '/etc/kubernetes/pki/apiserver-etcd-client.key',
};

/** The schema of `ClientFiles`. */
export const CLIENT_FILES = object<ClientFiles>({
  caFile: required(text(PLAIN_PATH_PATTERN)),
  certFile: required(text(PLAIN_PATH_PATTERN)),
  keyFile: required(text(PLAIN_PATH_PATTERN)),
});

/** Props of `EtcdConnection`. */
export interface EtcdConnectionProps {
  /** URLs of all members, or of a TCP load balancer: https, host and port. */
  readonly endpoints: readonly string[];
  /**
   * CA, client certificate and key of the API server: paths on the control-plane nodes.
   *
   * @default - kubeadm's, in /etc/kubernetes/pki
   */
  readonly clientFiles?: ClientFiles;
  /**
   * The version of the servers. kubeadm rejects old versions.
   *
   * @default - unknown
   */
  readonly version?: EtcdVersion;
  /**
   * All members with their zones, from which `kvorum graph` computes what the cluster survives.
   *
   * @default - one for each endpoint, in an unknown zone
   */
  readonly members?: readonly EtcdMemberPlace[];
}

const PROPS = object<EtcdConnectionProps>({
  endpoints: required(list(text(), { minItems: 1, unique: true })),
  clientFiles: optional(CLIENT_FILES),
  version: optional(VERSION),
  members: optional(list(ETCD_MEMBER_PLACE, { minItems: 1 })),
});

/** The section `etcd.external` of kubeadm's ClusterConfiguration. */
export interface KubeadmExternalEtcd {
  /** URLs of the members, or of the load balancer. */
  readonly endpoints: readonly string[];
  /** The CA of the servers. */
  readonly caFile: string;
  /** The API server's certificate. */
  readonly certFile: string;
  /** The API server's key. */
  readonly keyFile: string;
}

/** The connection of API servers to an external etcd: an `ExternalEtcd`, or one that was set up elsewhere. */
export class EtcdConnection {
  /** The URLs. */
  public readonly endpoints: readonly string[];
  /** CA, client certificate and key of the API server. */
  public readonly clientFiles: ClientFiles;
  /** The version of the servers; undefined if it is unknown. */
  public readonly version: EtcdVersion | undefined;
  /** The members; undefined if only the endpoints are known. */
  public readonly members?: readonly EtcdMemberPlace[] | undefined;

  /** @throws KV12xx for invalid props, KV4546 for an endpoint that the API server could not use. */
  public constructor(props: EtcdConnectionProps) {
    const {
      endpoints,
      clientFiles = KUBEADM_CLIENT_FILES,
      version,
      members,
    } = checkProps('', PROPS, props, validateEndpoint);
    this.endpoints = endpoints;
    this.clientFiles = clientFiles;
    this.version = version;
    this.members = members;
  }

  /** Flags of kube-apiserver. */
  public get apiServerFlags(): readonly string[] {
    const { caFile, certFile, keyFile } = this.clientFiles;
    return [
      `--etcd-servers=${this.endpoints.join(',')}`,
      `--etcd-cafile=${caFile}`,
      `--etcd-certfile=${certFile}`,
      `--etcd-keyfile=${keyFile}`,
    ];
  }

  /** `etcd.external` of kubeadm's ClusterConfiguration. */
  public get kubeadm(): KubeadmExternalEtcd {
    return { endpoints: this.endpoints, ...this.clientFiles };
  }
}

/** The schema of an `EtcdConnection` prop. */
export const ETCD_CONNECTION = instance<EtcdConnection>(
  'an EtcdConnection of kvorum/etcd',
  (value) => value instanceof EtcdConnection,
);

const ENDPOINT = /^https:\/\/([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|\[[0-9a-fA-F:]+\]):([1-9]\d{0,4})$/;

function validateEndpoint({ endpoints }: EtcdConnectionProps): readonly Diagnostic[] {
  return endpoints.flatMap((endpoint, i) => {
    const port = Number(ENDPOINT.exec(endpoint)?.[3]);
    if (port <= 65535) return [];
    const message = endpoint.startsWith('http:')
      ? 'the endpoint uses http, but there are certificates'
      : endpoint.includes('://')
        ? 'the endpoint is not an https URL with a host and a port'
        : 'the endpoint lacks a scheme';
    const details = {
      message,
      property: `endpoints[${i}]`,
      given: show(endpoint),
      allowed: 'for example https://10.0.0.20:2379',
    };
    return [{ type: ETCD.badEndpoint, details }];
  });
}
