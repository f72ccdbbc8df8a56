import { firstResult } from '../../../changes/compare/platform-rules';
import type { ClusterRecord, RecordedHost } from '../../../changes/lock/cluster-record';
import { PLATFORMS } from '../../../plan/compare-clusters';
import type { ClusterFact } from '../../accept/cluster-facts';
import { hasAddress } from '../../accept/running-state';
import { cloudPrefix } from '../../kubeconfig/api-addresses';
import type { ClusterNode } from './live-cluster';

/** Why these are not the nodes of the recorded cluster. Undefined if they may be. */
export function compareNodes(record: ClusterRecord, nodes: readonly ClusterNode[]): string | undefined {
  const prefix = cloudPrefix(record);
  if (prefix !== undefined && !nodes.some(({ metadata }) => metadata.name.startsWith(`${prefix}-master-`))) {
    return `it has no node ${prefix}-master-N`;
  }
  const masters = Object.entries(record.hosts).filter(([, { role }]) => role === 'master');
  // A name alone proves too little here, because all programs from `kvorum init` have the same names.
  const isNode = ([name, { address }]: readonly [string, RecordedHost]): boolean =>
    nodes.some((node) =>
      address === undefined || (node.status?.addresses ?? []).length === 0
        ? node.metadata.name === name
        : hasAddress(node, address),
    );
  if (masters.length === 0 || masters.some(isNode)) return undefined;
  return `it has none of the masters ${masters.map(([name, { address }]) => (address === undefined ? name : `${name} at ${address}`)).join(', ')}`;
}

/** The values in which a cluster differs from its record. Undefined if there are none. */
export function compareFacts({ fields }: ClusterRecord, facts: readonly ClusterFact[]): string | undefined {
  const differences = facts.flatMap(({ key, name, value }) => {
    const [actual, recorded] = [String(value), String(fields[key]!.value)];
    return actual === recorded ? [] : `its ${name} is ${actual} instead of ${recorded}`;
  });
  return differences.length === 0 ? undefined : differences.join(', ');
}

/** Why a platform rules these nodes out. Undefined if none does. */
export function compareNodesByPlatform(record: ClusterRecord, nodes: readonly ClusterNode[]): string | undefined {
  return firstResult(PLATFORMS, ({ compareNodes }) => compareNodes?.(record, nodes));
}
