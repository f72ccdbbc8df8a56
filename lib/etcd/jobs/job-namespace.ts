import { Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { markedClusterOf } from '../../topology/cluster-mark';

/** Pod Security exempts it. In `default`, the jobs' host paths would need an exemption for everybody's Pods. */
export const JOB_NAMESPACE = 'kube-system';

/** Whether a running cluster has a CronJob, given the namespace in its manifest. */
export type IsDeployedJob = (namespace: string | undefined, name: string) => boolean;

const lookups = new WeakMap<IConstruct, IsDeployedJob>();

/** Tells the etcd jobs of a cluster which CronJobs it already has. */
export function setDeployedJobs(cluster: IConstruct, isDeployed: IsDeployedJob): void {
  lookups.set(cluster, isDeployed);
}

/** Whether a running cluster has the CronJob in the namespace of the chart. It stays there, next to its Secrets. */
export function staysInChartNamespace(scope: IConstruct, name: string): boolean {
  const cluster = markedClusterOf(scope);
  return cluster !== undefined && lookups.get(cluster)?.(Chart.of(scope).namespace, name) === true;
}

/** The namespace of a job whose props name none. Undefined leaves it to the chart, or to whoever applies the manifest. */
export function defaultJobNamespace(scope: IConstruct, name: string): string | undefined {
  const isOpen = markedClusterOf(scope) !== undefined && Chart.of(scope).namespace === undefined;
  return isOpen && !staysInChartNamespace(scope, name) ? JOB_NAMESPACE : undefined;
}
