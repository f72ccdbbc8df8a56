import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { stringAt } from '../../core/schema/fields-at';
import { runbookName } from '../../roles/runbook-hosts';
import { FORMAT } from '../../runbooks/script/format';

/** A URL at which clients may reach the API. */
export interface ApiAddress {
  readonly server: string;
  /** Whether it is one master's address, which fails with that master. */
  readonly isSingleMaster: boolean;
}

const API_SERVER_PORT = 6443;

/**
 * The addresses of a cluster's masters: from the program or, if dhctl creates the machines, the last known ones.
 *
 * @param name The name of the cluster.
 */
export function masterAddresses(record: ClusterRecord, name: string): readonly string[] {
  const prefix = cloudPrefix(record);
  if (prefix !== undefined) return lastKnownAddresses(name, prefix);
  return Object.values(record.hosts).flatMap(({ role, address }) =>
    role === 'master' && address !== undefined ? [address] : [],
  );
}

/** The start of the names of the machines that dhctl creates. Undefined if it creates none. */
export function cloudPrefix({ fields }: ClusterRecord): string | undefined {
  return stringAt(fields, 'ClusterConfiguration cloud.prefix', 'value');
}

/** Reads the file that `bootstrap.sh` and the runbooks keep. Masters with another prefix belong to another cluster of the same name. */
function lastKnownAddresses(name: string, prefix: string): readonly string[] {
  const file = join(homedir(), '.kvorum', 'addresses', runbookName(name));
  const text = statSync(file, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(file, 'utf8') : '';
  if (Number(/^format (\d+)\n/.exec(text)?.[1] ?? 1) > FORMAT) return [];
  return [...text.matchAll(/^(\S+)-master-\d+ (\d+(?:\.\d+){3})\b/gm)]
    .filter((match) => match[1] === prefix)
    .map((match) => match[2]!);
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
