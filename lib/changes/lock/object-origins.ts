import type { ClusterRecord } from './cluster-record';
import { liveKey } from './object-keys';
import { isKubernetesObject } from './tracked-fields';

/** What only the cluster can tell about its objects: where they are, and who has created them. */
export type ObjectOrigins = Pick<ClusterRecord, 'namespaces' | 'preexisting'>;

/** Replaces the origins of a record. Empty ones are left out. */
export function withOrigins(
  { namespaces: _namespaces, preexisting: _preexisting, ...record }: ClusterRecord,
  { namespaces = {}, preexisting = [] }: ObjectOrigins = {},
): ClusterRecord {
  return {
    ...record,
    ...(Object.keys(namespaces).length > 0 && { namespaces }),
    ...(preexisting.length > 0 && { preexisting: [...new Set(preexisting)].sort() }),
  };
}

/** The keys of a record's Kubernetes objects, including those of the Pod network. */
export function objectKeysOf(record: ClusterRecord): readonly string[] {
  const all = { ...record.network, ...record.objects };
  return Object.keys(all).filter((key) => isKubernetesObject({ objects: all }, key));
}

/** Whether the record says that somebody else may have created an object. */
export function isPreexisting(
  { namespaces, preexisting = [], imported = [], unsent = [] }: ClusterRecord,
  key: string,
): boolean {
  return preexisting.includes(liveKey(key, namespaces)) || imported.includes(key) || unsent.includes(key);
}
