import type { ClusterRecord } from './cluster-record';

/**
 * Releases up to 0.4.0 had the virtual IP of a `Kubeadm` cluster only in its route. This adds it as a field, so that a
 * plan compares it, and nobody has to confirm it.
 */
export function migrateFields(record: ClusterRecord): ClusterRecord {
  const { fields, route, tracked } = record;
  const paths = tracked?.kubeadm ?? [];
  // `ExistingKubeadm` tracks neither of the two.
  if (route?.virtualIp === undefined || !paths.includes('kubeProxy') || paths.includes('endpointNames')) return record;
  return {
    ...record,
    tracked: { ...tracked, kubeadm: [...paths, 'endpointNames'] },
    fields: {
      ...fields,
      'kubeadm endpointNames': { value: [route.virtualIp], change: 'is set when the cluster is made' },
    },
  };
}
