import type { FindingDetails } from '../core/errors/error';
import type { FindingType } from '../core/errors/finding-type';
import type { FieldChange } from '../core/schema/schema';
import type { Delivery } from './delivery';

/**
 * The effect of a change on a running cluster.
 *
 * - `refused`: the cluster rejects it.
 * - `needs a runbook`: applying it all at once would lose the quorum or data.
 * - `held back`: part of such a change. It is written once the runbook is done.
 * - `new machines only`: existing machines keep the value that they were created with.
 * - `needs apply.sh`: `kvorum apply` delivers it over SSH, to one host at a time, with the cluster's `apply.sh`.
 * - `unknown`: its effect has not been examined. Examine it before you apply the change.
 * - `not compared`: the library version that wrote the lock did not track these fields, so they cannot be compared.
 * - `stops machines`: each machine is stopped for it, and started again.
 * - `runs on nodes`: a script runs as root on every node of its groups.
 * - `replaces resources`: Terraform destroys and recreates them.
 * - `refused by Terraform`: it would destroy a guarded resource. Every Terraform plan fails until the change is
 * reverted.
 * - `by hand`: it is not applied automatically, and must be done manually in the cloud.
 * - `manual`: no step delivers it. Make it in the cluster, then record it with `kvorum accept --by-hand`.
 * - `in place`: it has no side effects. The remaining values are self-explanatory.
 */
export type ChangeEffect =
  | 'refused'
  | 'needs a runbook'
  | 'held back'
  | 'new machines only'
  | 'needs apply.sh'
  | 'manual'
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

/** A difference between a deployed cluster and the program. */
export interface Change {
  /** The object or host: `NodeGroup worker`, `masters`. */
  readonly subject: string;
  /**
   * The field that differs.
   *
   * @default - the whole object or host
   */
  readonly property?: string;
  /**
   * The value that is deployed.
   *
   * @default - there is none
   */
  readonly before?: unknown;
  /**
   * The value in the program.
   *
   * @default - there is none
   */
  readonly after?: unknown;
  /**
   * The rules and options of an audit policy that differ, one to a line. Old ones start with `-`, and new ones with `+`.
   *
   * @default - the change is not about an audit policy, or the lock has only a digest of the old one
   */
  readonly rules?: readonly string[];
  /** Its effect on the cluster. */
  readonly effect: ChangeEffect;
  /**
   * What makes it happen.
   *
   * @default - it is a difference from a running cluster, or an earlier library version wrote the plan
   */
  readonly delivery?: Delivery;
  /**
   * The program and arguments with which a person makes it.
   *
   * @default - there is no such command
   */
  readonly command?: readonly string[];
  /**
   * The command that has to follow `command`.
   *
   * @default - none is needed
   */
  readonly nextCommand?: readonly string[];
  /**
   * The runbook that applies it.
   *
   * @default - none is needed
   */
  readonly runbook?: string;
  /**
   * A one-line note.
   *
   * @default - nothing
   */
  readonly note?: string;
  /**
   * The library update that caused the change while the program stayed the same: `kvorum 0.2.0 -> 0.3.0`.
   *
   * @default - the program has changed, or the cause is unknown
   */
  readonly madeBy?: string;
}

/** A finding about a change, reported at synth. */
export interface ChangeFinding {
  /** The definition of its code. */
  readonly type: FindingType;
  /** The problem, and how to fix it. */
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
