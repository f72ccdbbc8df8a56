import type { IConstruct } from 'constructs';
import { onceFor } from '../core/once-for';

const CLUSTER = Symbol.for('kvorum/Cluster');
const MEMBER_OF = Symbol.for('kvorum/ClusterMember');

/** The marked clusters of a program. The list is mutated, because copying it each time would take quadratic time. */
const marks = onceFor<IConstruct, IConstruct[]>(() => []);
/** The constructs that belong to a cluster but are outside its subtree. */
const members = onceFor<IConstruct, IConstruct[]>(() => []);

/** Marks a construct as a cluster. Rules that span several objects check one cluster at a time. */
export function markCluster(scope: IConstruct): void {
  Object.defineProperty(scope, CLUSTER, { value: true });
  marks(scope.node.root).push(scope);
}

/** Removes the mark from a construct whose constructor has thrown. */
export function unmarkCluster(scope: IConstruct): void {
  const clusters = marks(scope.node.root);
  const at = clusters.indexOf(scope);
  if (at >= 0) clusters.splice(at, 1);
}

/** Makes a construct outside a cluster's own subtree part of the cluster: the chart of its secrets, its stacks. */
export function markMember(scope: IConstruct, cluster: IConstruct): void {
  Object.defineProperty(scope, MEMBER_OF, { value: cluster, configurable: true });
  members(cluster).push(scope);
}

/** Whether a construct is marked as a cluster. */
export function isMarked(construct: IConstruct): boolean {
  return CLUSTER in construct;
}

/** The marked clusters of a tree, in the order of their creation. */
export function markedClusters(root: IConstruct): readonly IConstruct[] {
  return marks(root);
}

/** The constructs outside a cluster's own subtree that belong to it. */
export function membersOf(cluster: IConstruct): readonly IConstruct[] {
  return members(cluster);
}

/** All constructs of a cluster, including its members and theirs. Its record and its steps are both made from these. */
export function constructsOf(cluster: IConstruct): readonly IConstruct[] {
  return [cluster, ...membersOf(cluster)].flatMap(({ node }) => node.findAll());
}

/** The cluster that a construct was made a member of; undefined for everything else. */
export function clusterOfMember(construct: IConstruct): IConstruct | undefined {
  return (construct as { [MEMBER_OF]?: IConstruct })[MEMBER_OF];
}

/** The marked cluster that a construct belongs to; undefined when it belongs to none. */
export function markedClusterOf(construct: IConstruct): IConstruct | undefined {
  for (let at: IConstruct | undefined = construct; at !== undefined; at = at.node.scope) {
    const cluster = clusterOfMember(at) ?? (isMarked(at) ? at : undefined);
    if (cluster !== undefined) return cluster;
  }
  return undefined;
}
