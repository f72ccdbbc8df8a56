import type { Fields } from '../../../core/schema/fields-at';

/** The runbook that changes the number of permanent workers in a cloud, and the size of any permanent machine. */
export const CHANGE_MACHINES = 'change-machines';

/** The size of a group of machines that dhctl creates, before and after a change. */
export interface GroupCounts {
  /** `master`, or the name of a permanent group. */
  readonly name: string;
  /** The number of machines before the change; undefined for a new group. */
  readonly from: number | undefined;
  /** The number after it; undefined if the group is removed. */
  readonly to: number | undefined;
}

/** A changed group with its new values. */
export interface GroupEdit extends GroupCounts {
  /** Its entry in the program's provider configuration; empty if it is removed. */
  readonly wanted: Fields;
  /** The changed fields of that entry: `replicas`, `instanceClass/cores`. */
  readonly paths: readonly string[];
  /** The merge patch for the spec of its instance class after a migration; undefined if its machines stay as they are. */
  readonly classPatch: Fields | undefined;
}

/** The input of `change-machines`. */
export interface MachineChange {
  /** The prefix of the machine names. */
  readonly prefix: string;
  readonly groups: readonly GroupEdit[];
  /** Tells this change from another one, whose unfinished script a synth keeps. */
  readonly digest: string;
}
