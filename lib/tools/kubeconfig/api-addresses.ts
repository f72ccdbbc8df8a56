import type { ClusterRecord } from '../../changes/lock/cluster-record';

/** A URL at which clients may reach the API. */
export interface ApiAddress {
  readonly server: string;
  /** Whether it is one master's address, which fails with that master. */
  readonly isSingleMaster: boolean;
}

const API_SERVER_PORT = 6443;

/** The master addresses that the program specifies. */
export function masterAddresses({ hosts }: ClusterRecord): readonly string[] {
  return Object.values(hosts).flatMap(({ role, address }) =>
    role === 'master' && address !== undefined ? [address] : [],
  );
}

/**
 * The addresses to try, best first. The name of a node-local endpoint is not among them: only the nodes resolve it.
 *
 * @param masters The addresses of masters.
 */
export function apiAddresses({ route = {} }: ClusterRecord, masters: readonly string[]): readonly ApiAddress[] {
  const { endpoint, virtualIp, nodeLocal } = route;
  const port = endpoint?.split(':').at(-1);
  const shared = [
    ...(virtualIp === undefined || port === undefined ? [] : [`${virtualIp}:${port}`]),
    ...(endpoint === undefined || nodeLocal === true ? [] : [endpoint]),
  ];
  return [
    ...[...new Set(shared)].map((address) => ({ server: `https://${address}`, isSingleMaster: false })),
    ...masters.map((address) => ({ server: `https://${address}:${API_SERVER_PORT}`, isSingleMaster: true })),
  ];
}
