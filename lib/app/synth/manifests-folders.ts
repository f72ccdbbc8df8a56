import type { IConstruct } from 'constructs';

import { isAcknowledged } from '../../core/errors/findings';
import { markedClusterOf, markedClusters } from '../../topology/cluster-mark';
import { nameOf, namingOf } from '../../topology/cluster-name';
import { APP } from '../codes';

/** The `MultiMasterCluster`s of an app, in the order of their creation. */
export function namedClusters(root: IConstruct): readonly IConstruct[] {
  return markedClusters(root).filter((cluster) => namingOf(cluster) !== undefined);
}

/** The folder below `outdir` that has the manifests of a construct. It is `.` for `outdir` itself. */
export function manifestsFolderOf(construct: IConstruct): string {
  const cluster = markedClusterOf(construct);
  const naming = cluster && namingOf(cluster);
  if (cluster === undefined || naming === undefined) return '.';
  if (naming.manifestsFolder !== undefined) return naming.manifestsFolder;
  const { root } = cluster.node;
  const isAlone = !markedClusters(root).some((other) => other !== cluster && namingOf(other) !== undefined);
  return isAlone || isAcknowledged(APP.clustersTogether, root) ? '.' : nameOf(cluster);
}
