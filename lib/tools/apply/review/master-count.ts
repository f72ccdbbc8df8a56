import type { ClusterOutput } from '../cluster-output';

/**
 * A problem if the cluster has more masters than the plan knows. Manifests, stacks and balancers would all drop them.
 *
 * @param masters The names of the live masters.
 */
export function validateMasterCount(
  cluster: Pick<ClusterOutput, 'name' | 'deployed' | 'wanted'>,
  masters: readonly string[],
): readonly string[] {
  const records = [cluster.deployed ?? cluster.wanted, cluster.wanted];
  // While a master is replaced, both machines are nodes.
  const names = new Set(
    records.flatMap(({ hosts }) => Object.keys(hosts).filter((name) => hosts[name]!.role === 'master')),
  );
  const planned = Math.max(names.size, ...records.map((record) => record.masters));
  if (masters.length <= planned) return [];
  return [
    `${cluster.name} has ${masters.length} masters (${masters.join(', ')}), but the lock and the program have ${planned}. ` +
      'Pull, or add the others to the program. If a machine no longer exists, run `kvorum status`',
  ];
}
