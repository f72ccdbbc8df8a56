/** The members of a control plane, as far as they are known. */
export interface MastersOfCluster {
  /** The number of masters. In a cloud, their names may be unknown. */
  readonly count: number;
  /** The masters and their addresses. An address is undefined if the program does not specify it. */
  readonly masters: ReadonlyMap<string, string | undefined>;
  /** The name and the address of the etcd arbiter; undefined if there is none. */
  readonly arbiter: readonly [name: string, address: string | undefined] | undefined;
}

/** The runbook that changes which hosts are masters, on every platform. */
export const SCALE_MASTERS = 'scale-masters';

/** The runbook that a change of masters needs. */
export type MasterRunbook = 'scale-masters' | 'replace-master' | 'replace-arbiter';

/** A host whose address has changed, which requires a new machine. */
export interface MovedHost {
  readonly name: string;
  readonly role: 'master' | 'arbiter';
  readonly runbook: MasterRunbook;
}

/** Whether the set of masters or the arbiter has changed, which requires `scale-masters`. */
export function hasOtherMasters(before: MastersOfCluster, after: MastersOfCluster): boolean {
  const names = ({ masters }: MastersOfCluster): string => [...masters.keys()].sort().join();
  return before.count !== after.count || names(before) !== names(after) || before.arbiter?.[0] !== after.arbiter?.[0];
}

/** The hosts that keep their role but change their address. Each needs the runbook for replacing a lost host. */
export function movedMasters(before: MastersOfCluster, after: MastersOfCluster): readonly MovedHost[] {
  const moved = (from: string | undefined, to: string | undefined): boolean =>
    from !== undefined && to !== undefined && from !== to;
  const masters = [...after.masters].filter(([name, address]) => moved(before.masters.get(name), address));
  return [
    ...masters.map(([name]): MovedHost => ({ name, role: 'master', runbook: 'replace-master' })),
    ...(after.arbiter !== undefined && moved(before.arbiter?.[1], after.arbiter[1])
      ? [{ name: after.arbiter[0], role: 'arbiter', runbook: 'replace-arbiter' } as const]
      : []),
  ];
}
