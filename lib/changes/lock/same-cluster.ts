import { contradicts, ownerOf } from '../owner';
import { cloudPlace } from './cloud-place';
import type { ClusterRecord } from './cluster-record';
import { kindOf } from './object-keys';
import { STACK } from './tracked-fields';

/** What tells where the machines of a cluster are. */
export type Machines = Pick<ClusterRecord, 'hosts' | 'fields'>;

const PREFIX = 'ClusterConfiguration cloud.prefix';

/** What two clusters have in common that names a machine: `the host 10.0.0.10`. Undefined if there is nothing. */
export function describeSharedMachines(one: Machines, other: Machines): string | undefined {
  const addresses = new Set(Object.values(other.hosts).map(({ address }) => address));
  const shared = Object.values(one.hosts).find(({ address }) => address !== undefined && addresses.has(address));
  if (shared !== undefined) return `the host ${shared.address}`;
  const prefix = one.fields[PREFIX]?.value;
  return typeof prefix === 'string' && prefix === other.fields[PREFIX]?.value
    ? `the cloud prefix ${prefix}`
    : undefined;
}

/**
 * Whether an entry in the lock of another app describes a cluster. That app's clusters are unknown, so equal addresses do
 * not count if a stack has created their network, and equal prefixes do not count in different cloud folders.
 */
export function isEntryOf(entry: ClusterRecord, cluster: Machines, hasSameName: boolean): boolean {
  const hasInfrastructure = cloudPlace(cluster) !== '' || Object.keys(cluster.hosts).length > 0;
  if (hasInfrastructure && cloudPlace(entry) !== cloudPlace(cluster)) return false;
  if (hasSameName && !contradicts(ownerOf(entry), ownerOf(cluster))) return true;
  const hasOwnNetwork = Object.keys(entry.objects).some((key) => kindOf(key) === STACK);
  return !hasOwnNetwork && describeSharedMachines(entry, cluster) !== undefined;
}
