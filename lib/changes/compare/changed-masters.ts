/** The members of a control plane, as far as they are known. */
export interface MastersOfCluster {
  /** Their number. In a cloud nobody may know their names. */
  readonly count: number;
  /** The masters, each with its address; undefined if the program does not know it. */
  readonly masters: ReadonlyMap<string, string | undefined>;
  /** The name and the address of the etcd arbiter; undefined if there is none. */
  readonly arbiter: readonly [name: string, address: string | undefined] | undefined;
}

/** The runbook that changes which hosts are masters, on every platform. */
export const SCALE_MASTERS = 'scale-masters';

/** The runbook that a change of masters needs. */
export type MasterRunbook = 'scale-masters' | 'replace-master' | 'replace-arbiter';

/** A host that has another address. Only a new machine can have it. */
export interface MovedHost {
  readonly name: string;
  readonly role: 'master' | 'arbiter';
  readonly runbook: MasterRunbook;
}

/** Whether other hosts are masters, or the arbiter, than before: that is for `scale-masters`. */
export function hasOtherMasters(before: MastersOfCluster, after: MastersOfCluster): boolean {
  const names = ({ masters }: MastersOfCluster): string => [...masters.keys()].sort().join();
  return before.count !== after.count || names(before) !== names(after) || before.arbiter?.[0] !== after.arbiter?.[0];
}

/** The hosts that stay what they are, and have another address. Each needs the runbook for a lost one. */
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
