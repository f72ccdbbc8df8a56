import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { IDENTITY_FILE } from '../runbooks/script/identity';
import type { ClusterRecord } from './lock/cluster-record';

/** The cluster that a record or a script is for. Names and keys do not tell, because clusters may share them. */
export interface Owner {
  /** Undefined until `kvorum apply` has seen the cluster. */
  readonly identity: string | undefined;
  /** The addresses of its masters. Empty if a cloud assigns them. */
  readonly masters: readonly string[];
}

/** The extension of the file with the owner of a begun runbook. Its script may outlast a synth for another cluster. */
export const OWNER_EXTENSION = '.owner';

export function ownerOf({ identity, hosts }: Pick<ClusterRecord, 'identity' | 'hosts'>): Owner {
  const masters = Object.values(hosts).flatMap(({ role, address }) => (role === 'master' ? (address ?? []) : []));
  return { identity, masters: masters.sort() };
}

/** Whether the identities differ, or there is no common master. What is unknown contradicts nothing. */
export function contradicts(one: Owner, other: Owner): boolean {
  if (one.identity !== undefined && other.identity !== undefined && one.identity !== other.identity) return true;
  const haveMasters = one.masters.length > 0 && other.masters.length > 0;
  return haveMasters && !one.masters.some((address) => other.masters.includes(address));
}

/** For messages: `the masters 10.0.0.10, 10.0.0.11 (identity 1a2b...)`. */
export function describeOwner({ identity, masters }: Owner): string {
  const where = masters.length === 0 ? 'masters in a cloud' : `the masters ${masters.join(', ')}`;
  return identity === undefined ? where : `${where} (identity ${identity})`;
}

/** @param place Where a cloud has the cluster, for the scripts. */
export function serializeOwner({ identity = '', masters }: Owner, place = ''): string {
  return Object.entries({ identity, place, masters: masters.join(' ') })
    .map(([key, value]) => (value === '' ? '' : `${key} ${value}\n`))
    .join('');
}

/**
 * The cluster that the runbooks in an output folder log in to.
 *
 * @param folder The folder of the cluster.
 * @param runbook The name of a runbook, which has its own owner once it has begun.
 */
export function readOwner(folder: string, runbook?: string): Owner {
  const names = [...(runbook === undefined ? [] : [runbook + OWNER_EXTENSION]), IDENTITY_FILE];
  const file = names.map((name) => join(folder, 'runbooks', name)).find((path) => existsSync(path));
  const text = file === undefined ? '' : readFileSync(file, 'utf8');
  return {
    identity: /^identity (\S+)/m.exec(text)?.[1],
    // Without a lock entry, the runbooks are for the program's masters. Releases up to 0.4.0 name no others.
    masters: /^masters (.+)/m.exec(text)?.[1]!.split(' ') ?? readProgramMasters(folder),
  };
}

/** Empty if the record is damaged, which must not stop the synth that replaces it. */
function readProgramMasters(folder: string): readonly string[] {
  try {
    const { clusters } = JSON.parse(readFileSync(join(folder, 'shape.json'), 'utf8')) as {
      readonly clusters: Readonly<Record<string, ClusterRecord>>;
    };
    return Object.values(clusters).flatMap((record) => ownerOf(record).masters);
  } catch {
    return [];
  }
}
