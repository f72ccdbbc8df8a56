import type { IConstruct } from 'constructs';

import { cloudPlace } from '../changes/lock/cloud-place';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { kindOf } from '../changes/lock/object-keys';
import { STACK } from '../changes/lock/tracked-fields';
import { isAttached } from '../core/construct-path';
import { KvorumError, raise } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import { onceFor } from '../core/once-for';
import type { ClusterDescription } from '../roles/cluster-description';
import { claimName, memberIdOf, nameOf, setNaming } from '../topology/cluster-name';
import { deployedCluster, lockOf } from './app-lock';
import type { MultiMasterClusterProps } from './cluster-props';
import { CLUSTER } from './codes';
import { recordedFields } from './record';

const clustersByName = onceFor<IConstruct, Map<string, IConstruct>>(() => new Map());

/**
 * Gives a cluster its name and its manifests folder. A running cluster keeps those that it has.
 *
 * @returns Its record in the lock, if there is one.
 * @throws KV2510 if another cluster of the app has the name.
 */
export function nameCluster(cluster: IConstruct, props: MultiMasterClusterProps): ClusterRecord | undefined {
  const name = keepsConstructName(cluster, props) ? undefined : props.name;
  const deployed = deployedCluster(cluster, name ?? cluster.node.path, props.moved ?? {});
  const manifestsFolder = props.manifestsFolder ?? (deployed && (deployed.manifestsFolder ?? '.'));
  setNaming(cluster, { name, manifestsFolder, isDeployed: deployed !== undefined });
  rejectSecondUse(cluster);
  if (name !== props.name) {
    const message = `the lock has this cluster as ${cluster.node.path}, so it keeps that name`;
    Findings.of(cluster).report(CLUSTER.keptName, { message, property: 'name', given: props.name });
  }
  if (deployed !== undefined) rejectRenamedStacks(cluster, deployed, props.moved ?? {});
  return deployed;
}

function rejectRenamedStacks(
  cluster: IConstruct,
  { objects }: ClusterRecord,
  moved: Readonly<Record<string, string>>,
): void {
  const former = Object.keys(moved).find((one) => moved[one] === nameOf(cluster));
  const stacks = Object.keys(objects).filter((key) => kindOf(key) === STACK);
  const lost = stacks.find((key) => !key.startsWith(`${STACK}/${memberIdOf(cluster, '')}`));
  if (former === undefined || lost === undefined) return;
  Findings.of(cluster).report(CLUSTER.renamedStacks, {
    message: `under the name ${nameOf(cluster)}, Terraform would not find the state of ${lost}`,
    property: 'moved',
    given: nameOf(cluster),
    allowed: former,
  });
}

/** Whether the lock has the cluster under the path of its construct, and the program does not rename it with `moved`. */
function keepsConstructName(cluster: IConstruct, { name, moved = {} }: MultiMasterClusterProps): boolean {
  const { path } = cluster.node;
  const lock = lockOf(cluster)?.lock;
  if (lock === undefined || name === undefined || name === path || Object.values(moved).includes(name)) return false;
  const byPath = lock.cluster(path);
  return byPath !== undefined && byPath.construct === undefined && lock.cluster(name)?.construct !== path;
}

function rejectSecondUse(cluster: IConstruct): void {
  const clusters = clustersByName(cluster.node.root);
  const name = nameOf(cluster);
  const other = clusters.get(name);
  if (other !== undefined && isAttached(other)) {
    const message = `the cluster ${other.node.path} has the same name`;
    const allowed = 'a name that is unique in the app';
    raise(new KvorumError(CLUSTER.duplicateName, cluster, { message, property: 'name', given: name, allowed }));
  }
  clusters.set(name, cluster);
}

/** Claims the prefix of the machines that dhctl creates, in any cloud. */
export function claimDhctlPrefix(cluster: IConstruct, describe: () => readonly ClusterDescription[]): void {
  claimName(cluster, () => {
    const key = cloudPlace({ fields: recordedFields(describe()) });
    return key === '' ? undefined : { place: 'one cloud', key };
  });
}
