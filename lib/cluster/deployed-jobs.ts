import { formatKey } from '../changes/lock/object-keys';
import type { IsDeployedJob } from '../etcd/jobs/job-namespace';
import type { ClusterContext } from '../roles/cluster-context';

/** Looks CronJobs up in the lock. The record of an adopted cluster has only their namespaces. */
export function deployedJobsOf({ deployed }: ClusterContext): IsDeployedJob {
  const { objects = {}, namespaces = {} } = deployed ?? {};
  return (namespace, name) => {
    const key = formatKey({ kind: 'CronJob', namespace, name });
    return Object.hasOwn(objects, key) || Object.hasOwn(namespaces, key);
  };
}
