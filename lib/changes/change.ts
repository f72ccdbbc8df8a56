import type { FindingDetails } from '../core/errors/error';
import type { FindingType } from '../core/errors/finding-type';
import type { FieldChange } from '../core/schema/schema';

/**
 * The effect of a change on a cluster that runs.
 *
 * - `refused`: the cluster does not take it.
 * - `needs a runbook`: it would cost the quorum or lose data if it were applied in one go.
 * - `held back`: a part of such a change. It is written once the runbook is done.
 * - `new machines only`: machines that exist keep what they were made with.
 * - `needs apply.sh`: the cluster's `apply.sh` delivers it over SSH, to one host at a time.
 * - `unknown`: nobody has looked yet what it does. Look before you apply it.
 * - `not compared`: the library that wrote the lock did not look at these fields, so nobody can tell whether they change.
 * - `stops machines`: each machine is stopped for it, and started again.
 * - `runs on nodes`: a script runs as root on every node of its groups.
 * - `replaces resources`: Terraform destroys them and creates them again.
 * - `refused by Terraform`: it would destroy what is guarded. No plan of Terraform goes through until the change is taken back.
 * - `by hand`: nothing applies it. It has to be done in the cloud.
 * - `in place`: nothing else. The others say it themselves.
 */
export type ChangeEffect =
  | 'refused'
  | 'needs a runbook'
  | 'held back'
  | 'new machines only'
  | 'needs apply.sh'
  | 'not compared'
  | 'stops machines'
  | 'replaces resources'
  | 'runs on nodes'
  | Extract<
      FieldChange,
      | 'in place'
      | 'unknown'
      | 'refused by Terraform'
      | 'by hand'
      | 'adds or removes nodes'
      | 'replaces nodes'
      | 'disrupts nodes'
      | 'restarts kubelet'
      | 'restarts the control plane'
    >;

/** A difference between a cluster as it is deployed and as the program has it. */
export interface Change {
  /** The object or host: `NodeGroup worker`, `masters`. */
  readonly subject: string;
  /**
   * The field of it that differs.
   *
   * @default - the whole of it
   */
  readonly property?: string;
  /**
   * The value that is deployed.
   *
   * @default - there is none
   */
  readonly before?: unknown;
  /**
   * The value of the program.
   *
   * @default - there is none
   */
  readonly after?: unknown;
  /** Its effect on the cluster. */
  readonly effect: ChangeEffect;
  /**
   * The runbook that applies it.
   *
   * @default - none is needed
   */
  readonly runbook?: string;
  /**
   * More about it, one line.
   *
   * @default - nothing
   */
  readonly note?: string;
  /**
   * The update of the library that has made it, while the program stayed the same: `kvorum 0.2.0 -> 0.3.0`.
   *
   * @default - the program has changed, or nobody can tell
   */
  readonly madeBy?: string;
}

/** Something to say about a change at a synth. */
export interface ChangeFinding {
  /** The definition of its code. */
  readonly type: FindingType;
  /** The fault, and what to do. */
  readonly details: FindingDetails;
}

/** The effects that a plan lists first, in their order. */
const URGENT: readonly ChangeEffect[] = [
  'refused',
  'needs a runbook',
  'held back',
  'refused by Terraform',
  'unknown',
  'not compared',
  'replaces resources',
  'replaces nodes',
  'stops machines',
];

/** Sorts changes so that those that block an apply come first. */
export function sortByUrgency<T extends Change>(changes: readonly T[]): readonly T[] {
  const rank = ({ effect }: Change): number => (URGENT.includes(effect) ? URGENT.indexOf(effect) : URGENT.length);
  return [...changes].sort((a, b) => rank(a) - rank(b));
}
