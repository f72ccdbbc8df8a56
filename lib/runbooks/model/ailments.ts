/** A failure on a host that is not lost. */
export type Ailment =
  | 'full disk'
  | 'failed disk'
  | 'ended certificate'
  | 'wrong clock'
  | 'damaged log'
  | 'broken manifest'
  | 'copied manifest';

/** How an ailment affects an etcd member. */
interface AilmentFacts {
  /** Whether the other members can still reach it. */
  readonly isHeard: boolean;
  /** Whether it can be fixed on the host, after which the member returns with its data. */
  readonly isMended: boolean;
}

const FACTS: Readonly<Record<Ailment, AilmentFacts>> = {
  'full disk': { isHeard: false, isMended: true },
  // The kernel has made the disk read-only.
  'failed disk': { isHeard: false, isMended: false },
  'ended certificate': { isHeard: false, isMended: true },
  'wrong clock': { isHeard: false, isMended: true },
  'damaged log': { isHeard: false, isMended: false },
  'broken manifest': { isHeard: false, isMended: true },
  // The kubelet restarts what a runbook has stopped.
  'copied manifest': { isHeard: true, isMended: true },
};

/** The ailments of hosts, by host name. */
export type Ailing = Readonly<Record<string, readonly Ailment[]>>;

/** Whether a member is reachable despite its ailments. */
export function isHeard(ailments: readonly Ailment[]): boolean {
  return ailments.every((one) => FACTS[one].isHeard);
}

/** Whether a member stays unreachable, whatever is done on its host. */
export function isBeyondRepair(ailments: readonly Ailment[]): boolean {
  return ailments.some((one) => !FACTS[one].isMended);
}

/**
 * The fixable ailment that makes a member unreachable. Such a member will return, so it must not be given up. Undefined
 * if there is none.
 */
export function fixableReason(ailments: readonly Ailment[]): Ailment | undefined {
  if (isBeyondRepair(ailments)) return undefined;
  return ailments.find((one) => !FACTS[one].isHeard);
}
