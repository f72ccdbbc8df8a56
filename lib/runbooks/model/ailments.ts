/** What can be wrong with a host that is not lost. */
export type Ailment =
  | 'full disk'
  | 'failed disk'
  | 'ended certificate'
  | 'wrong clock'
  | 'damaged log'
  | 'broken manifest'
  | 'copied manifest';

/** What an ailment does to an etcd member. */
interface AilmentFacts {
  /** Whether the others still hear the member. */
  readonly isHeard: boolean;
  /** Whether it is fixed on the host, and the member then comes back with its data. */
  readonly isMended: boolean;
}

const FACTS: Readonly<Record<Ailment, AilmentFacts>> = {
  'full disk': { isHeard: false, isMended: true },
  // The kernel only reads it any more.
  'failed disk': { isHeard: false, isMended: false },
  'ended certificate': { isHeard: false, isMended: true },
  'wrong clock': { isHeard: false, isMended: true },
  'damaged log': { isHeard: false, isMended: false },
  'broken manifest': { isHeard: false, isMended: true },
  // The kubelet starts what a runbook has stopped again.
  'copied manifest': { isHeard: true, isMended: true },
};

/** The ailments of hosts, by their names. */
export type Ailing = Readonly<Record<string, readonly Ailment[]>>;

/** Whether the others hear a member in spite of its ailments. */
export function isHeard(ailments: readonly Ailment[]): boolean {
  return ailments.every((one) => FACTS[one].isHeard);
}

/** Whether a member that is silent stays so, whatever is done on its host. */
export function isBeyondRepair(ailments: readonly Ailment[]): boolean {
  return ailments.some((one) => !FACTS[one].isMended);
}

/** Why nobody may give up a member that is silent: it comes back when this is fixed. Undefined when it does not. */
export function mendedReason(ailments: readonly Ailment[]): Ailment | undefined {
  if (isBeyondRepair(ailments)) return undefined;
  return ailments.find((one) => !FACTS[one].isHeard);
}
