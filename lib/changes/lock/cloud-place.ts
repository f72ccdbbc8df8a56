import { digestOf } from '../../core/digest';
import type { ClusterRecord } from './cluster-record';

const PLACE = /^\w*ClusterConfiguration (?:cloud|provider|region|organization|virtualDataCenter)\b/;

/**
 * A digest of where dhctl creates a cluster's machines: the provider, its account or folder, and the prefix. It tells
 * clusters apart before they have an identity. Empty if dhctl creates no machines.
 */
export function cloudPlace({ fields }: Pick<ClusterRecord, 'fields'>): string {
  const keys = Object.keys(fields).filter((key) => PLACE.test(key) && fields[key]!.value !== undefined);
  return keys.length === 0 ? '' : digestOf(JSON.stringify(keys.sort().map((key) => [key, fields[key]!.value])), 12);
}
