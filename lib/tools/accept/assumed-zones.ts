import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { itemsAt, stringAt } from '../../core/schema/fields-at';
import { ASSUMED_ZONES_FILE } from '../../topology/assumed-zones';
import { formatZones, UNNAMED_ZONES } from '../../yandex/facts/zones';
import { readObjects } from '../../yaml/kubernetes/objects';
import { readKnownMachines } from '../project/known-machines';
import { CommandError } from '../system/errors';
import type { Kubectl } from '../system/kubectl';
import { readProviderConfiguration } from './cluster-facts';
import { hasAddress } from './running-state';

/**
 * Keeps default zones out of the lock unless the running cluster is known to have them. Otherwise a later change could
 * move its machines.
 *
 * @param folder The cluster's folder in the output.
 * @param kubectl Undefined if the cluster cannot be asked.
 * @throws CommandError if the program names no zones, and the cluster has others or nothing shows which it has.
 */
export function confirmAssumedZones(name: string, folder: string, record: ClusterRecord, kubectl?: Kubectl): void {
  const file = join(folder, ASSUMED_ZONES_FILE);
  if (!existsSync(file)) return;
  const zones = readFileSync(file, 'utf8').trim().split('\n');
  const isOfDhctl = record.platform === 'Deckhouse';
  const isThere = isOfDhctl ? kubectl && listsZones(kubectl, record, zones) : hasAddresses(folder, record, kubectl);
  if (isThere === true) return;
  const former = isOfDhctl ? "'all'" : formatZones(UNNAMED_ZONES);
  const finding = isThere === false ? 'its machines are in other zones' : 'nothing shows that its machines are there';
  throw new CommandError(
    `${name} was not adopted: the program sets no zones, which means ${zones.join(', ')} for a new cluster, but ${finding}. ` +
      `Set its zones in the program. If kvorum 0.5.0 or earlier has created it without any, they are: zones: ${former}` +
      (kubectl === undefined && isThere === undefined ? '. To let kvorum check them, add --context' : ''),
  );
}

/** A machine's address is in the subnet of its zone. Undefined if a master is unknown. */
function hasAddresses(folder: string, { hosts }: ClusterRecord, kubectl: Kubectl | undefined): boolean | undefined {
  const nodes = new Map(
    kubectl?.get({ resource: 'nodes' }).objects.map((one) => [stringAt(one, 'metadata', 'name'), one]),
  );
  const machines = new Map(readKnownMachines(folder).machines.map(({ host, address }) => [host, address]));
  const results = Object.entries(hosts).map(([host, { role, address = '' }]) => {
    if (nodes.has(host)) return hasAddress(nodes.get(host), address);
    if (machines.has(host)) return machines.get(host) === address;
    return role === 'worker' ? true : undefined;
  });
  return results.includes(undefined) && !results.includes(false) ? undefined : !results.includes(false);
}

/** Whether dhctl's configuration in the cluster has these zones. Undefined if it cannot be read. */
function listsZones(kubectl: Kubectl, record: ClusterRecord, zones: readonly string[]): boolean | undefined {
  const text = readProviderConfiguration(kubectl, record);
  if (text === undefined) return undefined;
  return itemsAt(readObjects(text)[0], 'zones').toSorted().join() === zones.join();
}
