import type { SecretValue } from '../core/secrets/secret-value';
import type { HostPlan, PlannedHost } from '../roles/plans';
import type { DistributionInput } from '../roles/roles';
import type { KubeadmProps } from './kubeadm-props';

/** A master with its address in the network of the cluster. */
export interface Master {
  readonly name: string;
  readonly address: string;
}

/** The address of the API, as every kubeconfig has it. */
export interface ApiAddress {
  readonly host: string;
  readonly port: number;
  readonly certSans: readonly string[];
}

/** The hosts and the endpoint of a cluster, as its other strategies have planned them. */
export interface ClusterLayout {
  readonly name: string;
  readonly hosts: readonly PlannedHost[];
  readonly masters: readonly Master[];
  readonly firstMaster: Master;
  readonly endpoint: ApiAddress;
  readonly input: DistributionInput;
}

/** The cluster as its configuration files see it: what the program says, and what infrastructure and endpoint have planned. */
export interface ClusterPlan extends ClusterLayout {
  readonly props: KubeadmProps;
  /** The key that encrypts the Secrets of the running cluster, while the program names another one. */
  readonly formerKey?: { readonly number: number; readonly key: SecretValue };
}

/** The port of the API server on each master. */
export const API_SERVER_PORT = 6443;

/** The URL of an API server, or of the endpoint. */
export function apiUrl(host: string, port: number = API_SERVER_PORT): string {
  return `https://${host}:${port}`;
}

/** The hosts that are not masters. */
export function workersOf({ hosts }: HostPlan): readonly PlannedHost[] {
  return hosts.filter(({ role }) => role !== 'master');
}
