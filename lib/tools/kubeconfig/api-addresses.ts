import { readFileSync, statSync } from 'node:fs';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { stringAt } from '../../core/schema/fields-at';
import { FORMAT } from '../../runbooks/script/format';
import type { MachineList } from '../../topology/machine-list';
import type { SynthesizedCluster } from '../project/deployed-clusters';
import type { SshTarget } from '../system/ssh';
import { LocalFiles } from './local-files';

/** A URL at which clients may reach the API. */
export interface ApiAddress {
  readonly server: string;
  /** Whether it is one master's address, which fails with that master. */
  readonly isSingleMaster: boolean;
}

/** The port of the API server on each master. */
export const API_SERVER_PORT = 6443;

/**
 * The addresses of a cluster's masters: from the program or, if dhctl creates the machines, the last known ones.
 *
 * @param name The name of the cluster.
 */
export function masterAddresses(record: ClusterRecord, name: string): readonly string[] {
  const prefix = cloudPrefix(record);
  if (prefix !== undefined) return [...lastKnownMasters(name, record, prefix).keys()];
  return Object.values(record.hosts).flatMap(({ role, address }) =>
    role === 'master' && address !== undefined ? [address] : [],
  );
}

/** A host of a cluster, for logging in to it. */
export function sshTarget({ name, folder, wanted }: SynthesizedCluster, address: string): SshTarget {
  const prefix = cloudPrefix(wanted);
  return {
    folder,
    address,
    name: prefix === undefined ? undefined : lastKnownMasters(name, wanted, prefix).get(address),
  };
}

/** The start of the names of the machines that dhctl creates. Undefined if it creates none. */
export function cloudPrefix({ fields }: ClusterRecord): string | undefined {
  return stringAt(fields, 'ClusterConfiguration cloud.prefix', 'value');
}

/** Names by address, from the file that `bootstrap.sh` and the runbooks keep. Masters with another prefix belong to another cluster of the same name. */
function lastKnownMasters(name: string, record: ClusterRecord, prefix: string): ReadonlyMap<string, string> {
  const file = LocalFiles.of(name, record).addresses;
  const text = statSync(file, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(file, 'utf8') : '';
  if (Number(/^format (\d+)\n/.exec(text)?.[1] ?? 1) > FORMAT) return new Map();
  return new Map(
    [...text.matchAll(/^((\S+)-master-\d+) (\d+(?:\.\d+){3})\b/gm)]
      .filter((match) => match[2] === prefix)
      .map((match) => [match[3]!, match[1]!]),
  );
}

/**
 * The addresses to try, best first. The name of a node-local endpoint is not among them: only the nodes resolve it.
 *
 * @param masters The addresses of masters.
 * @param inCloud The public addresses in a cloud. Those of the masters come last, because they change at each start.
 */
export function apiAddresses(
  { route = {} }: ClusterRecord,
  masters: readonly string[],
  inCloud?: MachineList,
): readonly ApiAddress[] {
  const { endpoint, virtualIp, nodeLocal } = route;
  const port = endpoint?.split(':').at(-1);
  const shared = [
    ...(virtualIp === undefined || port === undefined ? [] : [`${virtualIp}:${port}`]),
    ...(endpoint === undefined || nodeLocal === true ? [] : [endpoint]),
    ...(inCloud?.apiAddress === undefined ? [] : [`${inCloud.apiAddress}:${API_SERVER_PORT}`]),
  ];
  const publicOnes = (inCloud?.machines ?? []).flatMap(({ address, publicAddress }) =>
    masters.includes(address) ? (publicAddress ?? []) : [],
  );
  return [
    ...[...new Set(shared)].map((address) => ({ server: `https://${address}`, isSingleMaster: false })),
    ...[...masters, ...publicOnes].map((address) => ({
      server: `https://${address}:${API_SERVER_PORT}`,
      isSingleMaster: true,
    })),
  ];
}
