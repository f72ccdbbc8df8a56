import { digestOf } from '../../core/digest';
import type { Records, RowDelivery } from '../compare/platform-rules';
import type { ClusterRecord } from '../lock/cluster-record';
import { sortKeys } from '../lock/lock-text';
import { kindOf, nameOf } from '../lock/object-keys';
import { FILE } from '../lock/tracked-fields';
import type { Row } from '../target';
import { startRow } from '../target';

type Network = ClusterRecord['network'];

/** The name of the row about a replaced network. */
export const POD_NETWORK = 'Pod network';

/** The keys that tell one Pod network from another: its agents, else its operator, else its manifest in the hosts' image. */
export function mainObjectsOf(network: Network = {}): readonly string[] {
  const ofKind = (kind: string): readonly string[] => Object.keys(network).filter((key) => kindOf(key) === kind);
  return ['DaemonSet', 'Deployment', FILE].map(ofKind).find((keys) => keys.length > 0) ?? [];
}

/** Whether one Pod network takes the place of another. Adding or removing one of several agents is only an update. */
export function isNetworkReplaced(before: Network, after: Network): boolean {
  if (before === undefined || after === undefined) return false;
  const from = mainObjectsOf(before);
  const to = mainObjectsOf(after);
  if (from.length === 0 || to.length === 0) return from.length !== to.length;
  return from.some((key) => !to.includes(key)) && to.some((key) => !from.includes(key));
}

/** The single row of a replaced Pod network. Two networks on one node break each other, so no step delivers it. */
export function diffReplacedNetwork({ before, after }: Records): readonly Row[] {
  if (before.platform !== after.platform || !isNetworkReplaced(before.network, after.network)) return [];
  const label = ({ network }: ClusterRecord): string => mainObjectsOf(network).map(nameOf).sort().join(', ') || 'none';
  const note = 'a replacement interrupts all Pod traffic: migrate by hand, as in docs/how-to/pod-network.md';
  const values = { before: label(before), after: label(after) };
  return [{ ...startRow('cluster', POD_NETWORK), ...values, effect: 'unknown', delivery: 'person', note }];
}

/** Adds the Pod network to the objects of both records, so that it gets the same rows as other objects. */
export function withNetworkObjects({ before, after }: Records): Records {
  if (after.network === undefined) return { before, after };
  if (before.network !== undefined && !isNetworkReplaced(before.network, after.network)) {
    return { before: addObjects(before, before.network), after: addObjects(after, after.network) };
  }
  // An object that moves from a chart into the network must not look removed.
  const moved = Object.entries(after.network).filter(([key]) => Object.hasOwn(before.objects, key));
  const digests = Object.fromEntries(moved.map(([key]) => [key, before.objects[key]!]));
  return { before, after: { ...after, objects: { ...digests, ...after.objects } } };
}

function addObjects(record: ClusterRecord, network: NonNullable<Network>): ClusterRecord {
  const digests = Object.entries(network).map(
    ([key, contents]) => [key, digestOf(JSON.stringify(sortKeys(contents)), 12)] as const,
  );
  return {
    ...record,
    objects: { ...Object.fromEntries(digests), ...record.objects },
    contents: { ...network, ...record.contents },
  };
}

/** What delivers a row about an object that only the Pod network has. Undefined for other rows. */
export function networkDelivery(
  { target, property }: Row,
  { network = {}, objects }: ClusterRecord,
): RowDelivery | undefined {
  const { type, name: key } = target;
  if (type !== 'object' || !Object.hasOwn(network, key) || Object.hasOwn(objects, key)) return undefined;
  const isSetting = kindOf(key) === 'ConfigMap' && property !== undefined;
  return { delivery: 'network', note: isSetting ? 'Pod network: restart its Pods afterwards' : 'Pod network' };
}
