import type { IConstruct } from 'constructs';

import type { Finding } from '../core/errors/finding';
import type { FindingType } from '../core/errors/finding-type';
import { Findings } from '../core/errors/findings';
import { onceFor } from '../core/once-for';
import type { Host } from '../topology/host';
import { CLUSTER } from './codes';

/** A cluster and its hosts. */
interface KnownCluster {
  readonly cluster: IConstruct;
  readonly hosts: readonly Host[];
}

const clustersOf = onceFor((root: IConstruct) => {
  const clusters: KnownCluster[] = [];
  Findings.of(root).addCheck(() => [
    ...findSharedValues(clusters, CLUSTER.sharedAddress, 'address', addressOf, () => true),
    // A machine that is in two clusters has already been reported by its address.
    ...findSharedValues(
      clusters,
      CLUSTER.sharedName,
      'name',
      nameOf,
      (one, other) => addressOf(one) !== addressOf(other),
    ),
  ]);
  return clusters;
});

/** Compares the hosts of a cluster with those of all other clusters in its app, at each synth. */
export function compareHosts(cluster: IConstruct, hosts: readonly Host[]): void {
  clustersOf(cluster.node.root).push({ cluster, hosts });
}

const addressOf = ({ address }: Host): string | undefined => address.ifFixed;
// Short names such as master-0 describe a role and repeat across clusters, so they are not compared.
const nameOf = ({ name }: Host): string | undefined => (name.includes('.') ? name : undefined);

/** One finding for each pair of clusters that share a value, reported at the later cluster. */
function findSharedValues(
  clusters: readonly KnownCluster[],
  type: FindingType,
  noun: string,
  valueOf: (host: Host) => string | undefined,
  isMeant: (one: Host, other: Host) => boolean,
): readonly Finding[] {
  const first = new Map<string, { readonly cluster: IConstruct; readonly host: Host }>();
  return clusters.flatMap(({ cluster, hosts }) => {
    const shared = new Map<IConstruct, string[]>();
    for (const host of hosts) {
      const value = valueOf(host);
      if (value === undefined) continue;
      const other = first.get(value);
      if (other === undefined) first.set(value, { cluster, host });
      else if (other.cluster !== cluster && isMeant(other.host, host)) {
        const pair = `${other.host.name} of ${other.cluster.node.path} and ${host.name} of ${cluster.node.path}`;
        shared.set(other.cluster, [...(shared.get(other.cluster) ?? []), `${pair}: ${value}`]);
      }
    }
    return [...shared].map(([other, pairs]) => {
      const message = `hosts of the clusters ${other.node.path} and ${cluster.node.path} have the same ${noun}`;
      return { type, scope: cluster, details: { message, property: 'infrastructure', given: pairs.join(', ') } };
    });
  });
}
