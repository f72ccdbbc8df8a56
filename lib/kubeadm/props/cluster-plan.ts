import type { SecretValue } from '../../core/secrets/secret-value';
import type { HostPlan, PlannedHost } from '../../roles/plans';
import type { DistributionInput } from '../../roles/roles';
import type { Choices } from '../facts/risky-defaults';
import type { Hardening } from './hardening';
import type { FilledKubeadmProps } from './kubeadm-props';

/** A master with its address in the cluster network. */
export interface Master {
  readonly name: string;
  readonly address: string;
}

/** The API address, as written in every kubeconfig. */
export interface ApiAddress {
  readonly host: string;
  readonly port: number;
  readonly certSans: readonly string[];
}

/** A cluster's hosts and endpoint, as planned by its other strategies. */
export interface ClusterLayout {
  readonly name: string;
  readonly hosts: readonly PlannedHost[];
  readonly masters: readonly Master[];
  readonly firstMaster: Master;
  readonly endpoint: ApiAddress;
  readonly input: DistributionInput;
}

/** The input of the cluster's configuration files: the program's props, and the plans of the infrastructure and the endpoint. */
export interface ClusterPlan extends ClusterLayout {
  readonly props: FilledKubeadmProps;
  /** The program's own props, if `props` has the lock's values for changes that no runbook makes. */
  readonly programProps?: FilledKubeadmProps;
  /** Undefined if the cluster is not hardened. */
  readonly hardening?: Hardening | undefined;
  /** Whether the masters have `SIGNING_CA_FILE`. A cluster of 0.5.0 lacks it until its control plane is reconfigured. */
  readonly hasSigningCa: boolean;
  readonly choices: Choices;
  /** The key that still encrypts the running cluster's Secrets, while the program specifies a new one. */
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
